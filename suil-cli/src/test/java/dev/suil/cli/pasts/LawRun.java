package dev.suil.cli.pasts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.pasts.LawCase.Probe;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * Holds a {@link LawCase} to three laws, with real clients as the judge:
 *
 * <ol>
 *   <li>After exit 0 the declared behaviour holds, also after a reboot, and a second run has nothing to do.
 *   <li>After a failure, what worked before still works, also after a reboot.
 *   <li>Nothing else stops working unless the dry run said so.
 * </ol>
 */
public final class LawRun {

    private static final Path PASTS = Path.of("../suil-testkit/nodes/pasts");
    private static final Pattern INSTALL =
            Pattern.compile("(?:#.*\n)*apt-get -q -y --no-install-recommends install( [\\w -]+)\n");
    private static final Path MODULES = Path.of("../suil-core/src/main/resources/dev/suil/modules");
    private static final Map<String, String> HOSTS = Map.of(
            "bookworm", "web-01.example.com",
            "trixie", "web-03.example.com",
            "bullseye", "web-04.example.com",
            "forky", "web-05.example.com");

    private final RealNodes nodes = RealNodes.of();
    private final Path scratch;

    public LawRun(Path scratch) {
        this.scratch = scratch;
    }

    /** The name of each case with each of these releases that it concerns. */
    public static List<Arguments> cases(String... releases) throws IOException {
        List<Arguments> cases = new ArrayList<>();
        for (String file : names(LawCase.FILES)) {
            String name = file.replace(".yaml", "");
            List<String> listed = LawCase.read(name).releases();
            assertThat(HOSTS.keySet()).as("the releases of %s", file).containsAll(listed);
            Stream.of(releases)
                    .filter((listed.isEmpty() ? List.of("bookworm", "trixie") : listed)::contains)
                    .forEach(release -> cases.add(Arguments.of(name, release)));
        }
        return cases;
    }

    /** The host that has this release. */
    public static String host(String release) {
        return Objects.requireNonNull(HOSTS.get(release), release);
    }

    public void check(String name, String release) throws IOException {
        LawCase law = LawCase.read(name);
        String host = host(release);
        ExampleSite site = prepare(law, host);
        Probe works = law.works();
        Probe holds = new Probe("", "");
        ask(host, "before the first step", works);
        for (int i = 0; i < law.steps().size(); i++) {
            LawCase.Step step = law.steps().get(i);
            String when = "step " + (i + 1);
            apply(site, host, step, when);
            works = step.works() == null ? works : step.works();
            holds = step.holds() == null ? holds : step.holds();
            ask(host, when, works, holds);
            nodes.reboot(host);
            ask(host, when + ", after a reboot", works, holds);
            if (step.exit() == 0) {
                SuilCommand.Result again = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
                assertThat(again.exit()).as("%s, again: %s", when, again.all()).isZero();
            }
        }
    }

    private ExampleSite prepare(LawCase law, String host) throws IOException {
        nodes.resetWith(String.join(" ", law.packages()) + firstPackages(law.pasts()), host);
        law.pasts().forEach(past -> nodes.script("past", host, past));
        return ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(host))
                .file(
                        "modules.yaml",
                        names(MODULES).stream()
                                .map(module -> "  " + module + ": {builtin: true}\n")
                                .collect(Collectors.joining("", "modules:\n", "")))
                .node(nodes.host(host), "server", "deploy");
    }

    /** What the first past installs before it does anything else. */
    private static String firstPackages(List<String> pasts) throws IOException {
        Matcher install = INSTALL.matcher(pasts.isEmpty() ? "" : Files.readString(PASTS.resolve(pasts.get(0) + ".sh")));
        return install.lookingAt() ? install.group(1) : "";
    }

    private void apply(ExampleSite site, String host, LawCase.Step step, String when) {
        nodes.shell(host, "set -e; cd /\n" + step.before());
        step.files().forEach(site::file);
        String plan = site.suil().run("apply", "--all", "--dry-run").all();
        if (step.reviewed()) {
            site.suil().run("apply", "--all", "--dry-run", "--out", "plan.json");
        }
        SuilCommand.Result result = site.suil()
                .run(
                        step.reviewed()
                                ? ExampleSite.applyArguments("--plan", "plan.json")
                                : ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as("%s: %s", when, result.all()).isEqualTo(step.exit());
        step.plan().forEach(text -> assertThat(plan).as(when).containsIgnoringWhitespaces(text));
        step.says().forEach(text -> assertThat(result.all()).as(when).containsIgnoringWhitespaces(text));
        step.hides().forEach(text -> assertThat(plan + result.all()).as(when).doesNotContain(text));
    }

    private void ask(String host, String when, Probe... probes) {
        for (Probe probe : probes) {
            nodes.shell(host, "set -ex; cd /; : " + when + "\n" + probe.inside());
            nodes.outside(host, "set -ex; : " + when + "\n" + probe.outside());
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
