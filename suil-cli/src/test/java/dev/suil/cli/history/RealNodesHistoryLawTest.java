package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Sample;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * The history does not matter. One host gets the old data and then the new, with pruning. Its twin gets only the new
 * data. Both end alike, or the plan has said that the edit has no effect. Each edit keeps the {@link PlanLaw} too. {@code -Dsuil.new=COMMIT} judges another suil.
 */
@Tag(Tier.CI)
@Tag(Subject.HISTORY)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesHistoryLawTest {

    private static final String USED = "web-01.example.com";
    private static final String NEW = "web-02.example.com";
    private static final String NO_EFFECT = "has no effect";
    private static final Pattern OF_HOST = Pattern.compile("<<(.*?)>>");

    /** What the modules have in {@code files/} and {@code templates/}, by name. */
    private static final Map<String, byte[]> FILES = new HashMap<>();

    private final RealNodes nodes = RealNodes.of(USED, NEW);

    @TempDir
    private Path scratch;

    @BeforeAll
    static void prepareBothHosts() {
        RealNodes nodes = RealNodes.of(USED, NEW);
        nodes.resetWith("curl git nginx-light nftables locales", USED, NEW);
        Stream.of(USED, NEW).parallel().forEach(host -> {
            nodes.copy(host, FieldEdit.FILES.resolve("fixtures.sh"), "/root/fixtures.sh");
            nodes.copy(host, FieldEdit.FILES.resolve("state.sh"), "/root/state.sh");
            nodes.shell(host, "sh /root/fixtures.sh");
        });
        for (String file : List.of("1.txt", "2.txt", "1.tar", "2.tar", "1.asc", "2.asc", "d/f", "e/f")) {
            FILES.put(file, Base64.getMimeDecoder().decode(nodes.shell(NEW, "base64 /var/www/html/" + file)));
        }
    }

    /** The small sample leaves out the databases, whose servers take a minute to install. */
    static List<FieldEdit> fields() throws IOException {
        return FieldEdit.all(Sample.seed()).stream()
                .filter(edit -> Sample.isAll() || !edit.field().matches("(mariadb|postgresql)_.*"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "fields", few = 5)
    void fields(FieldEdit edit) {
        Function<String, Twin> prepared = host -> new Twin(host, edit.name(), edit.preparation());
        CompletableFuture<Outcome> twin = CompletableFuture.supplyAsync(
                () -> prepared.apply(NEW).apply(List.of(edit.named(edit.to())), edit.question()));
        Twin used = prepared.apply(USED);
        Outcome first = used.apply(List.of(edit.named(edit.from())), edit.question());
        Outcome second = used.edit(edit.toString(), List.of(edit.named(edit.to())), edit.question());
        Outcome fresh = twin.join();

        assertThat(first.succeeded()).as(first.output()).isTrue();
        if (!edit.arrives()) {
            assertThat(fresh.succeeded()).as(fresh.output()).isTrue();
            assertThat(second.output())
                    .as("the used host has %s%nthe new one has %s", second.state(), fresh.state())
                    .containsAnyOf(NO_EFFECT, "would fail");
        } else {
            assertThat(second.output()).doesNotContain(NO_EFFECT);
            assertThat(List.of(second.succeeded(), fresh.succeeded()))
                    .as("%s%nand on the new host: %s", second.output(), fresh.output())
                    .containsOnly(!(edit.field().matches("(assert|http|wait_for)\\..*") && !fresh.succeeded()));
            assertThat(second.state()).as(second.output()).isEqualTo(fresh.state());
        }
        if (second.succeeded()) {
            used.assertNothingToDo();
        }
    }

    static List<ReleaseDraw> releases() {
        return ReleaseDraw.draws(Sample.seed());
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "releases", few = 3)
    void releases(ReleaseDraw drawn) {
        CompletableFuture<Outcome> twin =
                CompletableFuture.supplyAsync(() -> new Twin(NEW, drawn.name(), drawn.preparation())
                        .apply(modules(drawn.forNewHost(), 2), drawn.question()));
        Twin used = new Twin(USED, drawn.name(), drawn.preparation());
        Outcome first = used.apply(modules(drawn.stepFirst(), 1), drawn.named("rm -f $P.log"));
        Outcome second = used.edit(drawn.name(), modules(drawn, 2), drawn.question());
        Outcome fresh = twin.join();

        assertThat(List.of(first, second, fresh))
                .allSatisfy(one -> assertThat(one.succeeded()).as(one.output()).isTrue());
        assertThat(second.state()).as(second.output()).isEqualTo(fresh.state());
        IntStream.range(0, ReleaseDraw.MODULES).forEach(module -> assertHandlers(drawn, module, used, second));
        used.assertNothingToDo();
    }

    /** Each ran at most once, in the order of each list of a changed item, and saw what the module has at the end. */
    private static void assertHandlers(ReleaseDraw drawn, int module, Twin host, Outcome applied) {
        List<String[]> log = host.shell(drawn.named("sh $P.saw %d end; grep ^%<d $P.log".formatted(module)))
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        List<String> ran = log.stream().map(words -> words[1]).toList();
        assertThat(ran).as(applied.output()).doesNotHaveDuplicates();
        drawn.of(module)
                .filter(item -> item.changes() && !item.handlers().isEmpty())
                .forEach(item -> assertThat(ran).as(applied.output()).containsSubsequence(item.handlers()));
        assertThat(log.stream().map(words -> words[2]).distinct())
                .as("what %s saw in %s", ran, applied.output())
                .hasSize(1);
    }

    private static List<String> modules(ReleaseDraw drawn, int version) {
        return IntStream.range(0, ReleaseDraw.MODULES)
                .mapToObj(module -> drawn.module(module, version))
                .toList();
    }

    private record Outcome(boolean succeeded, String output, String state) {}

    /** A host that suil has not seen, with a workspace of its own. */
    private final class Twin {
        private final String host;
        private final String name;
        private final ExampleSite site;

        Twin(String host, String name, String preparation) {
            this.host = host;
            this.name = name;
            RealNodes.Host at = nodes.host(host);
            site = ExampleSite.copy(FieldEdit.FILES.resolveSibling("ready/empty"), scratch.resolve(host), at)
                    .node(at, "server", "deploy", "  workspace: twins", "  watch: 0");
            shell("rm -rf /var/lib/suil /etc/apt/sources.list.d/law*\n" + preparation);
        }

        String shell(String script) {
            return nodes.shell(host, "name=" + name + "; . /root/state.sh\n" + script);
        }

        Outcome apply(List<String> modules, String question) {
            write(modules);
            return outcome(suil("--confirm"), question);
        }

        /** Like {@link #apply}, for a host that has the workspace as it is now. */
        Outcome edit(String label, List<String> modules, String question) {
            PlanLaw law = new PlanLaw(nodes, host, site).commit();
            write(modules);
            PlanLaw.Verdict verdict = law.judge(label, true);
            verdict.assertHolds();
            return outcome(verdict.applied(), question);
        }

        private void write(List<String> modules) {
            for (int number = 0; number < modules.size(); number++) {
                write(
                        "modules/m" + number,
                        OF_HOST.matcher(modules.get(number))
                                .replaceAll(script -> Matcher.quoteReplacement(shell(script.group(1)))));
            }
            site.file("data/roles/server.yaml", modules.size() == 1 ? "modules: [m0]\n" : "modules: [m0, m1]\n");
        }

        private Outcome outcome(SuilCommand.Result result, String question) {
            return new Outcome(result.exit() == 0, result.all(), shell("exec 2>/dev/null; " + question + "\n:"));
        }

        void assertNothingToDo() {
            assertThat(suil("--dry-run").all()).contains("1 unchanged").doesNotContain(NO_EFFECT);
        }

        private SuilCommand.Result suil(String option) {
            return BuiltSuil.newSide().run(site.suil(), "apply", "--all", "--prune", option);
        }

        private void write(String folder, String module) {
            site.file(folder + "/module.yaml", module);
            String kind = module.contains("template:") ? "templates" : module.contains("source:") ? "files" : "";
            try {
                for (String file : kind.isEmpty() ? List.<String>of() : FILES.keySet()) {
                    if (kind.equals("files") || file.endsWith(".txt")) {
                        Path target =
                                site.folder().resolve(folder).resolve(kind).resolve(file);
                        Files.createDirectories(target.getParent());
                        Files.write(target, FILES.get(file));
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
