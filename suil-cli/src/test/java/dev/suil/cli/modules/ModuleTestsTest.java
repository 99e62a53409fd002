package dev.suil.cli.modules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code suil new-module} and {@code suil test}. */
class ModuleTestsTest {

    @TempDir
    Path folder;

    private Path workspace;
    private SuilCommand suil;

    @BeforeEach
    void layOut() {
        workspace = TestWorkspace.empty()
                .role("web", "modules: [m]")
                .node("a.example.com", "role: web", "deployment: {ssh_host: 192.0.2.1}")
                .writeTo(folder.resolve("workspace"));
        suil = SuilCommand.in(workspace, folder.resolve("home"));
    }

    private void module(String... lines) {
        TestWorkspace.empty().module("m", "module.yaml", lines).writeTo(workspace);
    }

    private Result test(String... lines) {
        TestWorkspace.empty().module("m", "tests/main.yaml", lines).writeTo(workspace);
        return suil.run("test");
    }

    @Test
    void aNewModuleIsValidAndItsTestPasses() {
        module("resources: []");
        assertThat(suil.run("new-module", "hello").exit()).isZero();

        assertThat(suil.run("test", "--module", "hello").out()).isEqualTo("4 tests passed\n");
        assertThat(suil.run("validate").exit()).isZero();
    }

    @Test
    void withoutTestsNothingIsSaidToHavePassed() {
        module("resources:", "  - flie: /a");

        Result result = suil.run("test");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("no tests", "suil validate").doesNotContain("passed");
    }

    /** Tests every built-in module, both under its own name and as a renamed copy. */
    @Test
    void copyOfAReadyModulePassesItsTests() throws IOException {
        StringBuilder all = new StringBuilder("modules:\n  m:\n");
        List<String> names = ReadyModules.names();
        names.forEach(ready -> all.append("  %1$s: {builtin: yes}\n".formatted(ready)));
        module("resources: []");
        for (String ready : names) {
            Files.writeString(workspace.resolve("modules.yaml"), all.append("  my-" + ready + ":\n"));
            Result copied = suil.run("new-module", "my-" + ready, "--copy", ready);
            assertThat(copied.exit()).as(copied.all()).isZero();
            Result tested = suil.run("test", "--module", "my-" + ready);
            assertThat(tested.exit()).as(tested.all()).isZero();
        }
        assertThat(suil.run("new-module", "x", "--copy", "ngin").err()).contains("did you mean 'nginx'?");
    }

    @Test
    void goldenFileMustHaveTheModeOfAFileThatAnEditCreates() throws IOException {
        module("resources:", "  - {line: /a, text: x, create: yes}");
        test("new: {}");
        suil.run("test", "--update");
        Path golden = workspace.resolve("modules/m/tests/main.golden");
        String written = Files.readString(golden);
        assertThat(written).startsWith("== new\nline /a: x\n    mode: nothing -> 0644\n");
        assertThat(suil.run("test").exit()).isZero();

        Files.writeString(golden, written.replaceFirst("    mode: .*\n", ""));

        assertThat(suil.run("test").out()).contains("differs from main.golden", "+    mode: nothing -> 0644");
    }

    /** No list orders the two handlers. If /a is right, the first item that changes notifies {@code migrate}. */
    private void moduleWithTwoHandlers() {
        module(
                "resources:",
                "  - {file: /a, content: a, notify: restart shop}",
                "  - {file: /b, content: b, notify: migrate}",
                "  - {file: /c, content: c, notify: restart shop}",
                "handlers: {migrate: {command: migrate}}");
    }

    @Test
    void wantedHandlersPassOnlyInTheOrderOfTheApply() {
        moduleWithTwoHandlers();
        String test = "edit: {state: {file: {/a: {content: a}}}, want: {handlers: [%s]}}";

        assertThat(test(test.formatted("migrate, restart shop")).all()).isEqualTo("1 test passed\n");

        Result swapped = test(test.formatted("restart shop, migrate"));
        assertThat(swapped.exit()).isEqualTo(1);
        assertThat(swapped.out()).contains("order", "migrate, restart shop");
    }

    @Test
    void goldenFilePassesOnlyWithTheHandlersInTheOrderOfTheApply() throws IOException {
        moduleWithTwoHandlers();
        test("edit: {state: {file: {/a: {content: a}}}}");
        suil.run("test", "--update");
        assertThat(suil.run("test").exit()).isZero();
        Path golden = workspace.resolve("modules/m/tests/main.golden");
        String[] parts = Files.readString(golden).split("(?m)^(?=handler )", -1);
        assertThat(parts).hasSize(3);
        assertThat(parts[1]).startsWith("handler m/migrate");

        Files.writeString(golden, parts[0] + parts[2] + parts[1]);

        Result swapped = suil.run("test");
        assertThat(swapped.exit()).isEqualTo(1);
        assertThat(swapped.out()).contains("differs from main.golden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 | module.resource: line /a: x has other words,\\nand a second line
        0 | module.resource: words that name no resource
        1 | module.resource: line /a: xy has other words
        1 | module.template: line /a: x has other words
        1 | module.resource: line /a: x has other words\\nmodule.resource: and there is one more
        1 | nothing to do
        """)
    void problemsInAGoldenFileAreComparedByCodeAndResource(int exit, String expected) throws IOException {
        module("resources:", "  - {line: /a, text: x}", "  - {line: /a, text: xy, absent: yes}");
        TestWorkspace.empty()
                .module("m", "tests/main.golden", "== new", expected.replace("\\n", "\n"))
                .writeTo(workspace);

        assertThat(test("new: {}").exit()).isEqualTo(exit);
    }

    @Test
    void existingModuleIsNotOverwritten() throws IOException {
        suil.run("new-module", "hello");
        Path file = workspace.resolve("modules/hello/module.yaml");
        Files.writeString(file, "mine");

        assertThat(suil.run("new-module", "hello").exit()).isEqualTo(3);
        assertThat(file).hasContent("mine");
        assertThat(suil.run("new-module", "../x").exit()).isEqualTo(2);
    }

    @Test
    void unexpectedResultIsReportedWithItsCaseAndLocation() {
        module("resources:", "  - file: /a", "    content: x", "    notify: reload b");

        Result result = test("one:", "  want:", "    changes: [file /b]", "    handlers: []");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out())
                .contains(
                        "FAILED  m: one (modules/m/tests/main.yaml:1:1)",
                        "wanted 'file /b', but it is missing",
                        "'file /a' was not expected",
                        "handlers: 'reload b' was not expected",
                        "1 of 1 test failed");
    }

    @Test
    void stateComesFromFactsOrOutputsOrAnEarlierApply() {
        module(
                "resources:",
                "  - file: /a",
                "    content: x",
                "    mode: '0644'",
                "  - package: vim",
                "  - user: ann",
                "  - command: touch /b",
                "    creates: /b",
                "  - service: s",
                "    running: yes");

        assertThat(test(
                                "facts:",
                                "  state:",
                                "    file: {/a: {content: x, mode: '0644'}}",
                                "    package.apt: {vim: {version: '9'}}",
                                "    user: {ann: {home: /home/ann}}",
                                "    command: {/b: yes}",
                                "    service.systemd: {s.service: {load: loaded, active: active}}",
                                "  want: nothing",
                                "applied:",
                                "  state: {from: applied, file: {/a: absent}}",
                                "  want: {changes: [file /a]}",
                                "outputs:",
                                "  state:",
                                "    from: applied",
                                "    outputs: {command: \"no\\n\"}",
                                "    file: {/a: {mode: '0600'}}",
                                "  want: {changes: [file /a]}")
                        .all())
                .isEqualTo("3 tests passed\n");
    }

    @Test
    void mistakeInACaseIsReportedForThatCase() {
        module("resources:", "  - command: touch /b", "    creates: /b", "  - file: '{{ path }}'");

        assertThat(test("one:", "  config: {path: /a}", "  state: {command: {/b: {done: no}}, file: /a}")
                        .err())
                .contains("main.yaml:3:25", "this must be yes or no")
                .contains("main.yaml:3:44", "this must be a mapping of names to their state");
        assertThat(test("one:", "  config: {path: !LOOKUP {field: x}}").err())
                .contains("main.yaml:2:18", "a test has no other nodes for a lookup to read");
        assertThat(suil.run("test", "--update").exit()).isEqualTo(3);
        assertThat(workspace.resolve("modules/m/tests/main.golden")).doesNotExist();
    }

    @Test
    void caseSuppliesTheFactsThatAModuleProbes() {
        TestWorkspace.empty().module("m", "M.java", """
                        import dev.suil.module.Resources;
                        import dev.suil.resource.*;
                        import dev.suil.internal.types.facts.CommandChecks;
                        import java.util.*;

                        public class M implements dev.suil.module.Module<Map> {
                            private static final Fact<?, Boolean> DATA = CommandChecks.exists("/srv/data");
                            public Class<Map> configuration() { return Map.class; }
                            public Set<Fact<?, ?>> probes(Map configuration, NodeContext node) { return Set.of(DATA); }
                            public void declare(Map configuration, Resources resources) {
                                if (!resources.node().facts().get(DATA)) {
                                    resources.command("make-data").creates("/srv/data");
                                }
                            }
                        }
                        """).writeTo(workspace);

        assertThat(test(
                                "without:",
                                "  want: {changes: [command make-data]}",
                                "with:",
                                "  state: {command: {/srv/data: yes}}",
                                "  want: nothing",
                                "read:",
                                "  state: {outputs: {command: \"yes\\n\"}}",
                                "  want: nothing",
                                "applied:",
                                "  state: {from: applied}",
                                "  want: nothing",
                                "lost again:",
                                "  state: {from: applied, command: {/srv/data: absent}}",
                                "  want: {changes: [command make-data]}")
                        .all())
                .isEqualTo("5 tests passed\n");
    }

    @Test
    void aMistakeInATestIsReportedAtItsLocation() {
        module("resources:", "  - file: /a", "    content: x");

        Result result = test("one:", "  cofig: {}", "two:", "  state: {fle: {}}", "  want: nothing");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("main.yaml:2:3", "did you mean 'config'?", "[module.test]");
    }

    @Test
    void aCaseWithoutWantIsComparedWithAGoldenFile() throws IOException {
        module("resources:", "  - file: /a", "    content: \"x\\n\"");
        String test = "one: {}";

        assertThat(test(test).out()).contains("write it with suil test --update");
        assertThat(suil.run("test", "--update").exit()).isZero();
        assertThat(suil.run("test").exit()).isZero();
        assertThat(workspace.resolve("modules/m/tests/main.golden"))
                .content()
                .contains("== one", "file /a", "+x", "> write /a");
        module("resources:", "  - file: /a", "    content: \"y\\n\"");
        assertThat(suil.run("test").out()).contains("differs from main.golden", "-    +x", "+    +y");
    }

    @Test
    void failingTestsStopTheRunBeforeConnecting() {
        module("resources:", "  - file: /a", "    content: x");
        test("one:", "  want: nothing");

        Result result = suil.run("apply", "--all", "--confirm", "--tests");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.err()).contains("no host was contacted", "FAILED  m: one");
    }
}
