package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.resource.Command;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.event.Events.Notice;
import dev.suil.ssh.internal.records.LogLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the state that hosts store so that a run behaves the same from any machine. */
final class RunEngineMemoryTest extends RunEngineFixture {

    @Test
    void repeatApplyFromAnotherMachineChangesNothing() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        apply();
        List<String> before = files();

        anotherMachine();
        apply(); // reads the OS for the first time here
        nodes.reset();

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(nodes.execs.get()).isEqualTo(1);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void anotherMachineDetectsResourcesThatAreNoLongerDeclared() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n"), file("old", "x\n")));
        apply();

        anotherMachine();
        inputs.module("m", () -> declare(file("motd", "hello\n")));
        apply();
        assertThat(leftovers()).containsExactly("file " + root.resolve("old"));

        nodes.reset();
        apply();
        assertThat(leftovers()).containsExactly("file " + root.resolve("old"));
        assertThat(nodes.execs.get()).isEqualTo(1);
    }

    @Test
    void declarationsOfAFailedApplyAreRememberedToo() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("old", "x\n"), failing("broken")));
        apply();

        inputs.module("m", () -> declare(file("motd", "hello\n")));
        apply();

        assertThat(leftovers()).containsExactly("command broken", "file " + root.resolve("old"));
    }

    private List<String> leftovers() {
        return of(Events.LeftoverFound.class).stream()
                .map(event -> event.leftover().name())
                .toList();
    }

    @Test
    void eachApplyThatChangesTheHostIsLogged() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        apply();
        apply();
        inputs.module("m", () -> declare(file("motd", "bye\n"), failing("broken")));
        apply();

        List<LogLine> log = log();
        assertThat(log).extracting(LogLine::result).containsExactly("changed", "failed");
        assertThat(log).allSatisfy(entry -> {
            assertThat(entry.changed()).containsExactly("m: file " + root.resolve("motd"));
            assertThat(entry.changes()).isEqualTo(1);
            assertThat(entry.by()).isNotEmpty();
            assertThat(entry.run()).containsEntry("all", true);
        });
    }

    @Test
    void anApplyWhoseConnectionIsLostIsLoggedToo() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n"), command("cut", "sleep 5")));
        watcher = event -> {
            if (event instanceof RunEvent.OperationStarted started
                    && started.resource().contains("cut")) {
                nodes.cut();
            }
        };

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(log()).singleElement().satisfies(entry -> {
            assertThat(entry.result()).isEqualTo("unknown");
            assertThat(entry.changed()).contains("m: file " + root.resolve("motd"));
        });
    }

    @Test
    void disconnectAfterTheLastChangeFailsTheNodeButReportsChangesAsDone() {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        watcher = event -> {
            if (event instanceof Events.StepStarted started && started.step() == Events.Stage.CHECK) {
                nodes.cut();
            }
        };

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(ended("a").message())
                .startsWith("all changes were made, but the host could not record that: the connection was lost");
    }

    @Test
    void multiRoundApplyIsLoggedOnce() throws IOException {
        Files.writeString(root.resolve("source"), "1\n");
        Files.writeString(root.resolve("built"), "1\n");
        Command build = new Command(List.of("cp source built"), true);
        Command isBuilt = new Command(List.of("cmp", root + "/source", root + "/built"), false);
        inputs.node("a", null)
                .module(
                        "m",
                        () -> declare(
                                file("source", "2\n"),
                                new CommandResource(
                                        "build",
                                        new CommandRun(build, root.toString(), Map.of(), null),
                                        new CommandResource.When(null, isBuilt, null, null, false, null),
                                        null,
                                        null)));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(log()).singleElement().satisfies(entry -> {
            assertThat(entry.result()).isEqualTo("changed");
            assertThat(entry.changes()).isEqualTo(2);
        });
    }

    @Test
    void applyThatFailsVerificationIsLoggedAsFailed() throws IOException {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> declare(
                                file("motd", "hello\n"),
                                command("undo", "cd " + root + " && rm motd && touch waited")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(log())
                .singleElement()
                .satisfies(entry -> assertThat(entry.result()).isEqualTo("failed"));
    }

    @Test
    void aDryRunWritesNothingOnTheHost() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        settings = settings.withDryRun(true);
        apply();

        assertThat(nodes.state("a")).doesNotExist();
    }

    @Test
    void corruptHostStateIsReportedAndReplaced() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("motd", "hello\n")));
        apply();
        Files.writeString(nodes.state("a").resolve("state.json"), "{");

        apply();
        assertThat(notices()).anyMatch(notice -> notice.contains("/var/lib/suil/state.json"));
        apply();
        assertThat(notices()).noneMatch(notice -> notice.contains("/var/lib/suil/state.json"));
    }

    /** Makes later runs start in a fresh clone of the workspace. */
    private void anotherMachine() throws IOException {
        workspace = Files.createDirectory(folder.resolve("clone"));
    }

    private List<String> notices() {
        return of(Notice.class).stream().map(Notice::message).toList();
    }

    private List<LogLine> log() throws IOException {
        return Files.readAllLines(nodes.state("a").resolve("log")).stream()
                .map(line -> LogLine.parse(line).orElseThrow())
                .toList();
    }

    /** Returns the contents of the host's state files, except the lock. */
    private List<String> files() throws IOException {
        try (var files = Files.list(nodes.state("a"))) {
            return files.filter(file -> !file.endsWith("lock"))
                    .sorted()
                    .map(RunEngineMemoryTest::content)
                    .toList();
        }
    }

    private static String content(Path file) {
        try {
            return file + ": " + Files.getLastModifiedTime(file) + " " + Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
