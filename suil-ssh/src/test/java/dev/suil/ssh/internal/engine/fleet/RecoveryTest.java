package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.ssh.RunEvent;
import dev.suil.ssh.internal.engine.fleet.BreakableHost.Break;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failed apply takes back, repeats and says. */
@Tag(Tier.CI)
@Tag(Subject.FAILURES)
@Needs(linux = true)
final class RecoveryTest {
    private static final String RESTART = "restart app: {command: '! grep -s bad ROOT/conf'}";
    private static final String BAD = "file: ROOT/conf, content: bad, notify: restart app";
    private static final String GOOD = BAD.replace("bad", "good");

    private BreakableHost host;

    @BeforeEach
    void host(@TempDir Path folder) throws IOException {
        host = new BreakableHost(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "FAIL, once: no, 2",
        "UNDO, once: no, 2",
        "FAIL, once: yes, 1",
        "UNDO, once: yes, 1",
        "UNDO, irreversible: yes, 1"
    })
    void commandRunsAgainOnRestoredFilesUnlessItMustNot(Break how, String field, int runs) throws IOException {
        String module = host.module(RESTART, GOOD, "command: 'echo ran >>ROOT/runs', triggers: '1', " + field);
        host.apply(module, how, 2, ":");
        assertThat(host.root.resolve("conf")).doesNotExist();

        host.apply(module);

        assertThat(Files.readAllLines(host.root.resolve("runs"))).hasSize(runs);
    }

    @ParameterizedTest
    @ValueSource(strings = {":", "echo older >conf"})
    void fileThatIsRepairedByHandIsTheOriginal(String past) throws IOException {
        BreakableHost.shell(host.root, past);
        fail(RESTART, BAD);
        Files.writeString(host.root.resolve("conf"), "by hand");
        host.apply(host.module(RESTART, GOOD));

        host.apply(host.module(""));

        assertThat(host.root.resolve("conf")).hasContent("by hand");
    }

    @Test
    void whatAFailedApplyHasPrunedReturnsAndIsStillSuils() throws IOException {
        host.apply(host.module("", "file: ROOT/old, content: a"));
        host.apply(host.module("", "directory: ROOT/next"), Break.FAIL, 1, ":");
        assertThat(host.root.resolve("old")).hasContent("a");

        host.apply(host.module(""));

        assertThat(host.root.resolve("old")).doesNotExist();
    }

    @Test
    void whatAKilledApplyHasPrunedIsNoLongerSuils() throws IOException {
        host.apply(host.module("", "file: ROOT/old, content: a"));
        host.apply(host.module("", "directory: ROOT/next"), Break.KILL, 1, ":");
        Files.writeString(host.root.resolve("old"), "a", StandardOpenOption.CREATE_NEW);

        host.apply(host.module(""));

        assertThat(host.root.resolve("old")).hasContent("a");
    }

    @ParameterizedTest
    @CsvSource({
        "apply app, ', go_back: yes', true",
        "mail the restart notice, ', go_back: no', false",
        "apply app, '', false",
        "reload it, '', true"
    })
    void handlerSaysWhetherToGoBack(String name, String key, boolean back) throws IOException {
        fail(
                name + ": {command: 'echo ran >>ROOT/runs; test ! -e ROOT/conf'" + key + "}",
                BAD.replace("restart app", name));

        assertThat(Files.notExists(host.root.resolve("conf"))).isEqualTo(back);
        assertThat(Files.readAllLines(host.root.resolve("runs"))).hasSize(back ? 2 : 1);
    }

    @Test
    void buildThatFailedRunsAgainAfterARevert() throws IOException {
        String build = "command: 'rm -f ROOT/built; test %1$d = 1 && touch ROOT/built', name: build, triggers: '%1$d'";
        host.apply(host.module("", build.formatted(1)));
        assertThat(fail(RESTART, GOOD, build.formatted(2))).contains("for the changes that stay: restart app");

        host.apply(host.module("", build.formatted(1)));

        assertThat(host.root.resolve("built")).exists();
    }

    @Test
    void retrySaysWhyItCannotGoBack() throws IOException {
        host.apply(host.module(RESTART, BAD), Break.KILL, 0, ":");

        assertThat(fail(RESTART, BAD)).contains("an earlier apply changed the files");
    }

    @Test
    void undecidedCommandLeavesLaterOnesUndecided() throws IOException {
        Files.writeString(host.root.resolve("made"), "old");

        host.apply(host.module(
                RESTART,
                GOOD,
                "command: rm ROOT/made, only_if: test -e ROOT/conf -a -s ROOT/made",
                "command: touch ROOT/made, creates: ROOT/made",
                "command: cp ROOT/made ROOT/copy, triggers: '1'"));

        assertThat(host.root.resolve("copy")).isEmptyFile();
    }

    @Test
    void goBackIsYesOrNo() {
        assertThatThrownBy(() -> fail("a: {command: 'true', go_back: maybe}"))
                .hasMessageContainingAll("module.yaml:2", "go_back must be yes or no");
    }

    @Test
    void handlerThatRanForRestoredFilesIsListed() throws IOException {
        assertThat(fail("build: {command: 'true'}, " + RESTART, BAD.replace("restart app", "[build, restart app]")))
                .contains("these stay changed: what the handler 'build' did");
    }

    @ParameterizedTest
    @CsvSource({"'false', true", "test ! -e ROOT/conf, false"})
    void checkThatFailedBeforeRejectsNoFile(String check, boolean before) throws IOException {
        String message =
                fail(RESTART, GOOD, "run_handlers: yes", "wait_for: site, timeout: 1, command: '" + check + "'");

        assertThat(message.contains("failed before the apply too")).as(message).isEqualTo(before);
        assertThat(message.contains("rejected")).as(message).isEqualTo(!before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"only_if: test -e ROOT/default", "unless: test ! -e ROOT/default", "creates: ROOT/disabled"})
    void conditionIsAskedAtItsTurn(String condition) throws IOException {
        Files.createFile(host.root.resolve("disabled"));
        host.apply(host.module(
                "",
                "command: mv ROOT/disabled ROOT/default, triggers: '1'",
                "command: mv ROOT/default ROOT/disabled, name: disable, " + condition,
                "command: test ! -e ROOT/default, triggers: '1'",
                "command: touch ROOT/never, only_if: 'false'"));

        assertThat(host.events)
                .filteredOn(RunEvent.ResourcePlanned.class::isInstance)
                .map(event -> ((RunEvent.ResourcePlanned) event).step().undecided())
                .as("the plan has a row for each command that may run")
                .containsExactly(false, true, false, true);
        assertThat(host.root.toFile().list()).containsExactly("disabled");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "line: ROOT/ini, text: k=1",
                "replace: ROOT/ini, match: a, text: c",
                "file: ROOT/ini, url: 'file://ROOT/source', force: no"
            })
    void pruningLeavesWhatOthersAddedDuringTheApply(String item) throws IOException {
        Files.writeString(host.root.resolve(item.startsWith("file") ? "source" : "ini"), "[a]\n");
        host.apply(host.module("", item, "command: '(echo [b]; echo k=1) >>ROOT/ini', triggers: '1'"));

        host.apply(host.module(""));

        assertThat(host.root.resolve("ini")).content().endsWith("[b]\nk=1\n");
    }

    private String fail(String handlers, String... items) throws IOException {
        assertThat(host.run(host.module(handlers, items), false).ok()).isFalse();
        return host.message();
    }
}
