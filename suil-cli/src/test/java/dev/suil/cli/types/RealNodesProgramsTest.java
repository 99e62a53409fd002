package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.types.TypeSteps.Step;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Runs the steps of each type on a host that has only the programs of "What a host needs".
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(hosts = "web-01")
final class RealNodesProgramsTest {

    private static final String HOST = "web-01.example.com";
    private static final Path PAGE = Path.of("../docs/reference/hosts.md");
    private static final Pattern WORD = Pattern.compile("`([a-z][a-z0-9_-]*)`");

    /** What the commands in the steps run, and the interpreter of Debian's psql. */
    private static final Map<String, List<String>> OF_THE_STEPS = Map.of(
            "command",
            List.of("touch"),
            "git",
            List.of("git-upload-pack"),
            "wait_for",
            List.of("touch", "test", "systemd-run"),
            "postgresql_user",
            List.of("perl"),
            "postgresql_database",
            List.of("perl"));

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @BeforeAll
    void hostHasEveryProgram() {
        nodes.reset(HOST);
        nodes.shell(
                HOST,
                "apt-get -q update && apt-get -q -y --no-install-recommends install curl mariadb-server postgresql");
        nodes.copy(HOST, Path.of("src/test/resources/nodes/bare/only.sh"), "/root/only.sh");
    }

    static Stream<String> types() {
        return TypeSteps.all().keySet().stream().filter(type -> !type.equals("compose"));
    }

    @ParameterizedTest
    @SampleSource(value = "types", few = 2)
    void typeNeedsOnlyTheListedPrograms(String type) throws Exception {
        TypeSteps test = Objects.requireNonNull(TypeSteps.all().get(type));
        ExampleSite site = site(type);

        for (Step step : test.steps()) {
            site.file("modules/" + type + "/module.yaml", step.resources());
            nodes.shell(HOST, "set -e; mkdir -p /srv/types/" + type + "\n" + step.before());
            leaveOnlyWhatIsListed(type, step.resources());

            assertThat(site.apply("--all", "-v").all()).doesNotContain(": not found");

            assertThat(nodes.shell(HOST, "exec 2>/dev/null\n" + step.state() + "\ntrue"))
                    .isEqualTo(step.expected().strip());
            SuilCommand.Result again = site.suil().run("apply", "--all", "--dry-run", "--detailed-exit-code");
            assertThat(again.exit()).as(again.all()).isZero();
        }
    }

    @Test
    void missingProgramIsNamed() throws Exception {
        ExampleSite site =
                site("file").file("modules/file/module.yaml", "resources: [{file: /etc/passwd, content: x}]\n");
        leaveOnlyWhatIsListed("file", "");
        nodes.shell(HOST, "rm /opt/bare/usr/bin/sha256sum");

        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .containsIgnoringWhitespaces("this one lacks: sha256sum");
    }

    @Test
    void undoNeedsOnlyTheListedPrograms() throws Exception {
        String resources = """
                resources:
                  - {file: /srv/undo/a, content: new, mode: "0600"}
                  - {file: /srv/undo/b, content: new}
                  - {line: /srv/undo/c, text: new}
                  - {link: /srv/undo/d, absent: yes}
                  - {directory: /srv/undo/e, purge: yes}
                  - {file: /etc/sudoers.d/deploy, content: "deploy ALL=(ALL) ALL\\n", mode: "0440"}
                """;
        String state = "cd /srv/undo; find . -printf '%p %m %l\\n' | sort; cat a c e/f";
        String before =
                nodes.shell(HOST, "mkdir -p /srv/undo/e; cd /srv/undo; echo old | tee a c >e/f; ln -s a d; " + state);
        ExampleSite site = site("undo").file("modules/undo/module.yaml", resources);
        leaveOnlyWhatIsListed("undo", resources);

        assertThat(site.suil().run(ExampleSite.applyArguments("--all")).all()).contains("logging in works again");

        assertThat(nodes.shell(HOST, state + "; test ! -e /var/lib/suil/aside")).isEqualTo(before);
    }

    /** Leaves the programs of every host, and those in the rows for the types and fields in {@code resources}. */
    private void leaveOnlyWhatIsListed(String type, String resources) throws IOException {
        String section =
                Files.readString(PAGE).split("## What a host needs\n", -1)[1].split("\n## ", -1)[0];
        Set<String> programs = new TreeSet<>(words(section.substring(0, section.indexOf("- sudo"))));
        section.lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("\\|", -1))
                .filter(row -> words(row[1]).stream().anyMatch(item -> resources.contains(" " + item + ":")))
                .forEach(row -> programs.addAll(words(row[2])));
        programs.addAll(OF_THE_STEPS.getOrDefault(type, List.of()));
        nodes.shell(HOST, "sh /root/only.sh " + String.join(" ", programs));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(found -> found.group(1)).toList();
    }

    private ExampleSite site(String type) throws Exception {
        nodes.shell(HOST, "rm -rf /var/lib/suil");
        ExampleSite site = ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/common.yaml", "# every layer is where it is by default\n")
                .file("data/roles/types.yaml", "modules: [" + type + "]\n")
                .node(nodes.host(HOST), "types", "deploy");
        TypeSteps.copyFiles(site.folder().resolve("modules/" + type));
        return site;
    }
}
