package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs, skipped modules, named nodes, and the input of {@code exec}. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class OneOffWorkTest {
    @TempDir
    private Path scratch;

    private EmbeddedNode host;
    private SuilCommand suil;

    @BeforeEach
    void start() throws IOException {
        host = EmbeddedNode.start();
        suil = SuilCommand.in(Files.createDirectory(scratch.resolve("site")), scratch);
        Map<String, String> deployment = new HashMap<>(host.deployment());
        deployment.putAll(Map.of("ssh_config_file", "/dev/null", "workspace", "site", "prune", "yes"));
        write("data/common.yaml", "deployment: " + new ObjectMapper().writeValueAsString(deployment));
        write("data/roles/r.yaml", "modules: [one, two]");
        write("data/nodes/a.yaml", "role: r");
        for (String name : List.of("one", "two", "fix")) {
            module(name, "{file: @/" + name + ", content: x}");
        }
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @Test
    void savedJobBringsItsRequirementsPrunesNothingAndLeavesNoLeftover() throws IOException {
        ok("apply --all --skip two --confirm");
        write("data/roles/r.yaml", "modules: [two]");
        write("modules/fix/requires.yaml", "all: [tool]");
        module("tool", "{file: @/tool, content: x}");

        ok("apply --all --job fix --dry-run --out plan.json");
        assertThat(files()).containsExactly("one");
        ok("apply --plan plan.json --confirm");
        assertThat(files()).containsExactly("one", "fix", "tool");
        assertThat(ok("runs")).contains("job fix");

        assertThat(ok("apply --all --confirm")).doesNotContain("/fix", "/tool");
        assertThat(files()).containsExactly("two", "fix", "tool");
    }

    @ParameterizedTest
    @CsvSource({"--job fix, fix", "--module two, two", "--skip one, two"})
    void failedRunIsRepeatedWithItsModules(String options, String module) throws IOException {
        module(module, "{command: cp @/ready @/" + module + ", creates: @/" + module + "}");
        assertThat(suil.line("suil apply --all --confirm " + options).exit()).isEqualTo(1);
        Files.createFile(host.root().resolve("ready"));

        assertThat(ok("apply --failed-of last --confirm")).contains(options);

        assertThat(files()).containsExactly(module);
    }

    @ParameterizedTest
    @CsvSource({"--job fix, fix", "--module two, two", "--skip one, two"})
    void programRepeatsAFailedRunAsTheCommandDoes(String options, String module) throws IOException {
        module(module, "{command: 'cp @/{{ from }} @/" + module + "', creates: @/" + module + "}");
        suil.line("suil apply --all --confirm --set " + module + ".from=ready " + options);
        Files.createFile(host.root().resolve("ready"));
        OpenWorkspace opened = Suil.open(suil.folder());
        Run again = Run.failedOf(PastRuns.of(suil.folder()).list().get(0));
        RunSettings settings = RunSettings.defaults();

        assertThatIllegalStateException().isThrownBy(() -> again.job("one"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SuilRun.of(opened, again, settings.withModules(Set.of("one"))));
        assertThat(SuilRun.of(opened, again, settings).apply(event -> {}).failures())
                .isEmpty();

        assertThat(files()).containsExactly(module);
        assertThatThrownBy(() -> Run.failedOf(PastRuns.of(suil.folder()).list().get(0)))
                .hasMessageContaining("no node failed");
    }

    @ParameterizedTest
    @CsvSource({"--role r, two", "--module one, one"})
    void ownSelectionReplacesOnlyItsPartOfAFailedRun(String options, String applied) throws IOException {
        module("two", "{command: cp @/ready @/two, creates: @/two}");
        suil.line("suil apply --all --confirm --module two");
        Files.createFile(host.root().resolve("ready"));

        ok("apply --failed-of last --confirm " + options);

        assertThat(files()).containsExactly(applied);
    }

    @Test
    void passwordOfSetIsInNoRecord() throws IOException {
        module("one", "{command: 'false', creates: @/one}");

        assertThat(suil.line("suil apply --all --confirm --set deployment.sudo_password=hunter2000")
                        .exit())
                .isEqualTo(1);

        try (Stream<Path> all = Files.walk(suil.folder())) {
            assertThat(all.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2000"));
        }
    }

    @ParameterizedTest
    @CsvSource({"--job fix, fix", "--module two, two", "--skip one, two"})
    void partialRunShowsNoSecretOfAnotherModule(String options, String module) throws IOException {
        secretLine("one");
        module(module, "{line: @/ini, text: colour=red}");
        Files.writeString(host.root().resolve("ini"), "password=hunter2000\n");

        assertThat(ok("apply --all --confirm " + options)).contains("secret").doesNotContain("hunter2000");

        try (Stream<Path> all = Files.walk(suil.folder())) {
            assertThat(all.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("hunter2000"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", only_if: 'true'", ", optional: yes"})
    void commandOfAJobRunsOnceInEachApply(String fields) throws IOException {
        module("fix", "{command: echo ran >>@/log" + fields + "}, {file: @/fix, content: x}");
        Path log = host.root().resolve("log");

        assertThat(ok("apply --all --job fix --dry-run --out plan.json")).contains("echo ran");
        assertThat(log).doesNotExist();
        ok("apply --plan plan.json --confirm");
        assertThat(log).hasContent("ran");
        ok("apply --all --job fix --confirm");
        assertThat(log).hasContent("ran\nran");
    }

    @Test
    void failedJobSaysThatItsCommandsRunAgain() throws IOException {
        module("once", "{command: 'true'}, {command: 'false'}");
        assertThat(suil.line("suil apply --all --confirm --job once").all())
                .contains("repeats each command")
                .doesNotContain("skipped");
    }

    @Test
    void commandOfAJobHidesNoDifferenceFromTheCheck() throws IOException {
        module("fix", "{command: 'true'}, {file: @/fix, content: x}, {command: echo y >@/fix}");

        assertThat(suil.line("suil apply --all --job fix --confirm").all()).contains("still differs", "/fix (content)");
    }

    @Test
    void commandWithoutAConditionIsRefusedOnlyOutsideAJob() throws IOException {
        module("fix", "{command: touch @/fix}");
        write("modules/fix/tests/main.yaml", "runs: {want: {handlers: []}}");
        ok("validate");
        ok("test");

        write("data/roles/r.yaml", "modules: [fix]");

        assertThat(suil.line("suil validate").all()).contains("needs creates", "--job");
        assertThat(suil.line("suil apply --all --confirm").all()).contains("needs creates");
        assertThat(files()).isEmpty();
    }

    @Test
    void planIsRefusedWhereTheDataLacksItsChange() throws IOException {
        ok("apply --all --confirm");
        module("one", "{file: @/one, content: reviewed}");
        ok("apply --all --dry-run --out plan.json");
        module("one", "{file: @/one, content: x}");

        assertThat(suil.line("suil apply --plan plan.json --confirm").err()).contains("no longer matches", "/one");

        module("one", "{file: @/one, content: reviewed}");
        ok("apply --all --confirm");
        assertThat(ok("apply --plan plan.json --confirm")).contains("nothing to do");
    }

    @Test
    void oldSecretIsNoContextOfAnotherLine() throws IOException {
        secretLine("one");
        Files.writeString(host.root().resolve("ini"), "[db]\n#password=earlier\n");
        module("two", "{file: @/ini, mode: '0644'}");
        ok("apply --all --confirm");
        module("two", "{file: @/ini, mode: '0644'}, {line: @/ini, text: colour=red}");

        assertThat(ok("apply --all --dry-run")).contains("+colour=red").doesNotContain("earlier");
    }

    @Test
    void outputOfAJobShowsNoSecretOfTheNode() throws IOException {
        secretLine("one");
        ok("apply --all --confirm");
        module("fix", "{command: 'cat @/ini; false', triggers: x}");

        assertThat(suil.line("suil apply --all --job fix --confirm").all())
                .contains("password=***")
                .doesNotContain("hunter2000");
    }

    @Test
    void generatedSecretGoesIntoAPrivateFile() throws IOException {
        write("modules/one/module.yaml", """
                facts: {token: {command: cat @/token, required: yes, secret: yes}}
                resources:
                  - {command: echo $$$$ >@/token, creates: @/token}
                  - {line: @/ini, create: yes, text: a=1}
                  - {line: @/ini, match: ^t=, text: "t={{ facts.token }}"}
                """.replace("@", host.root().toString()));

        ok("apply --all --confirm");

        assertThat(Files.getPosixFilePermissions(host.root().resolve("ini"))).hasSize(2);
    }

    @Test
    void secretOfAJobIsInAPrivateFileAndInNoLaterDiff() throws IOException {
        secretLine("fix");
        ok("apply --all --job fix --confirm");
        module("one", "{line: @/ini, text: colour=red}");

        assertThat(Files.getPosixFilePermissions(host.root().resolve("ini"))).hasSize(2);
        assertThat(ok("apply --all --dry-run")).contains("secret").doesNotContain("hunter2000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "line: @/ini, section: a, text: port=2, match: '^#?port *='",
                "line: @/ini, match: port, absent: yes",
                "replace: @/ini, match: '1', text: '2'",
                "file: @/ini, content: x"
            })
    void conflictingJobIsRefused(String item) throws IOException {
        module("one", "{line: @/ini, section: a, text: port=1, match: ^port=}");
        module("fix", "{" + item + "}");

        SuilCommand.Result result = suil.line("suil apply --all --job fix --confirm");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("undo each other");
    }

    @Test
    void sameKeyInOtherSectionsIsNoConflictAndIsPrunedAlone() throws IOException {
        Path ini = Files.writeString(host.root().resolve("ini"), "[one]\nport=0\n");
        for (String name : List.of("one", "two", "fix")) {
            module(name, "{line: @/ini, section: " + name + ", text: port=1, match: ^port=}");
        }
        ok("apply --all --confirm");
        ok("apply --all --job fix --confirm");
        write("data/roles/r.yaml", "modules: []");

        ok("apply --all --confirm");

        assertThat(ini).hasContent("[one]\nport=0\n\n[fix]\nport=1\n");
    }

    @ParameterizedTest
    @CsvSource({
        "apply --all --job fixx, did you mean",
        "apply --all --skip twoo, did you mean",
        "apply --all --job fix --skip fix, its own job",
        "apply --all --job fix --prune, cannot prune",
        "apply --all --module one --skip one, both name",
        "apply --node a --node nobody, nobody",
        "exec --all --raw --json true, cannot be used together"
    })
    void mistakeIsAUsageError(String line, String message) {
        SuilCommand.Result result = suil.line("suil " + line);

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.all()).contains(message);
    }

    @Test
    void nodeCanBeRepeated() throws IOException {
        write("data/nodes/b.yaml", "role: r");
        write("data/nodes/c.yaml", "role: r");

        assertThat(suil.line("suil exec --node c --node a 'echo hi'").out().lines())
                .containsExactlyInAnyOrder("a: hi", "c: hi");
    }

    @Test
    void silentPipeGetsAWarningButNoInputDoesNot() throws IOException {
        ProcessBuilder exec = suil.process("exec", "--node", "nobody", "true");

        assertThat(exec.start().getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("nobody")
                .doesNotContain("--stdin");
        assertThat(exec.redirectInput(ProcessBuilder.Redirect.PIPE).start().getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("--stdin");
    }

    private void secretLine(String module) throws IOException {
        String keys = ok("keygen");
        suil = suil.with("SUIL_AGE_RECIPIENT", keys.replaceAll("(?s).*\\b(age1\\w+).*", "$1"))
                .with("SUIL_AGE_KEY", keys.replaceAll("(?s).*(AGE-SECRET-KEY-1\\w+).*", "$1"));
        write("modules/" + module + "/data/main.yaml", module + ":\n  password: " + ok("encrypt hunter2000"));
        module(
                module,
                "{line: @/ini, section: db, text: user=ann, create: yes}, {line: @/ini, section: db, text: 'password={{ password }}', match: ^password=}");
    }

    private List<String> files() {
        return Stream.of("one", "two", "fix", "tool")
                .filter(name -> Files.exists(host.root().resolve(name)))
                .toList();
    }

    private String ok(String line) {
        SuilCommand.Result result = suil.line("suil " + line);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    private void module(String name, String items) throws IOException {
        write(
                "modules/" + name + "/module.yaml",
                "resources: [" + items.replace("@", host.root().toString()) + "]");
    }

    private void write(String name, String text) throws IOException {
        Path file = suil.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }
}
