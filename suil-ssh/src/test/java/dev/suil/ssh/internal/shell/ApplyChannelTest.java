package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.host.Answer;
import dev.suil.internal.host.Section;
import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.facts.Triggers;
import dev.suil.internal.types.facts.Triggers.Recorded;
import dev.suil.internal.types.network.FirewallDefault;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.shell.Request.Kind;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.CI)
@Tag(Subject.CONNECTIONS)
@Needs(linux = true)
final class ApplyChannelTest {

    private static final String SHELLS = "dev.suil.ssh.internal.shell.ShellConnection#shells";
    private static final Elevation NONE = new Elevation(false, null, null);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private int number;

    @ParameterizedTest
    @MethodSource(SHELLS)
    void operationsRunInOrderInSeparateShells(String shell) throws Exception {
        List<Outcome> outcomes = run(
                shell,
                resource("x=1; cd /tmp; echo one"),
                resource("echo \"two $x\"; pwd >&2"),
                resource("cat; echo three"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 0, 0);
        assertThat(outcomes.get(0).output().strip()).isEqualTo("one");
        assertThat(outcomes.get(1).output()).isEqualTo("two \n/\n");
        assertThat(outcomes.get(2).output().strip()).isEqualTo("three");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void inputArrivesByteForByte(String shell) throws Exception {
        byte[] bytes = new byte[2_000_000];
        new Random(1).nextBytes(bytes);
        Path file = folder.resolve("file");

        List<Outcome> outcomes = run(
                shell,
                request(Operation.of("write", "cat >'" + file + "'").withInput(bytes)),
                request(Operation.of("nothing", "cat >'" + file + "2'; echo done")
                        .withInput(new byte[0])));

        assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
        assertThat(folder.resolve("file2")).isEmptyFile();
        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 0);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void unreadInputIsHarmless(String shell) throws Exception {
        List<Outcome> outcomes = run(
                shell, request(Operation.of("skip", "exit 0").withInput(new byte[500_000])), resource("echo after"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 0);
        assertThat(outcomes.get(1).output().strip()).isEqualTo("after");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void failureSkipsResourcesButNotHandlers(String shell) throws Exception {
        List<Outcome> outcomes =
                run(shell, resource("echo why; false; echo not reached"), resource("echo no"), handler("echo yes"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(1, Outcome.SKIPPED, 0);
        assertThat(outcomes.get(0).output().strip()).isEqualTo("why");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void aScriptOfAnyLengthRuns(String shell) throws Exception {
        // The script exceeds the argument size limit in bytes, but not in characters.
        String script = "# " + "\u00fc".repeat(90_000) + "\necho long; cat";

        List<Outcome> outcomes =
                run(shell, request(Operation.of("long", script).withInput("in\n".getBytes(StandardCharsets.UTF_8))));

        assertThat(outcomes.get(0).output().strip()).isEqualTo("long\nin");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void slowOperationIsKilledWithItsChildren(String shell) throws Exception {
        Path late = folder.resolve("late");

        List<Outcome> outcomes = run(
                shell,
                request(Operation.of("hang", "(sleep 5; touch '" + late + "') & sleep 60")
                        .withTimeout(Duration.ofSeconds(1))),
                handler("sleep 5; echo after"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(Outcome.TIMED_OUT, 0);
        assertThat(late).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void slowOperationIsKilledEvenInItsOwnProcessGroup(String shell) throws Exception {
        Path late = folder.resolve("late");

        // 'timeout' creates its own process group
        List<Outcome> outcomes = run(
                shell,
                request(Operation.of("hang", "timeout 60 sh -c \"sleep 3; touch '" + late + "'\"")
                        .withTimeout(Duration.ofSeconds(1))),
                handler("sleep 3; echo after"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(Outcome.TIMED_OUT, 0);
        assertThat(late).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void operationWithOutputFinishesAfterTheServerEndsTheShell(String shell) throws Exception {
        Path events = fifo("events");
        Path go = fifo("go");
        ShellConnection connection = connection(shell).likeSshd();
        ApplyChannel channel = ApplyChannel.open(connection, NONE, "me");
        channel.send(new Request(
                0,
                Kind.HANDLER,
                Operation.of(
                        "x",
                        "echo started >'" + events + "'; read -r x <'" + go + "'; ls /; echo finished >'" + events
                                + "'"),
                LIMIT,
                List.of("a/b"),
                List.of("a/b")));
        assertThat(read(events)).isEqualTo("started\n");
        assertThat(folder.resolve("owed")).exists();

        connection.terminate();
        connection.lose();
        write(go);

        assertThat(read(events)).isEqualTo("finished\n");
        open(shell, "bob", 1000).close();
        assertThat(folder.resolve("owed")).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void doesNotWaitForADaemonThatKeepsOutputOpen(String shell) throws Exception {
        List<Outcome> outcomes = run(shell, resource("sleep 20 & echo started"), resource("echo next"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 0);
        assertThat(outcomes.get(0).took()).isLessThan(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void outputArrivesAsItWasPrinted(String shell) throws Exception {
        List<String> outputs = List.of("", "a", "a\n", "\n", "\n\na\n\n", "a\r b\r\n", "é\tü", "%s\\n");

        List<Outcome> outcomes = run(
                shell,
                outputs.stream()
                        .map(output -> resource("printf '%s' '" + output + "'"))
                        .toArray(Request[]::new));

        assertThat(outcomes).extracting(Outcome::output).containsExactlyElementsOf(outputs);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void anEndlessLineDoesNotFillTheHostsMemory(String shell) throws Exception {
        List<Outcome> outcomes =
                run(shell, resource("head -c 150000000 /dev/zero | tr '\\0' x"), resource("echo next"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 0);
        assertThat(outcomes.get(1).output()).isEqualTo("next\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void operationWithOutputFinishesAfterTheConnectionIsLost(String shell) throws Exception {
        Path events = fifo("events");
        Path go = fifo("go");
        ShellConnection connection = connection(shell).likeSshd();
        ApplyChannel channel = ApplyChannel.open(connection, NONE, "me");
        String print =
                "i=0; while [ $i -lt 2000 ]; do echo line $i; echo line $i >&2; i=$((i+1)); done; ls / /none || :;";
        Path next = folder.resolve("next");

        channel.send(new Request(0, Kind.RESOURCE, Operation.of("x", ":"), LIMIT, List.of("a/b", "c/d"), List.of()));
        channel.await(started -> {});
        channel.send(new Request(
                1,
                Kind.HANDLER,
                Operation.of(
                        "x",
                        "echo started >'" + events + "'; read -r x <'" + go + "'; " + print + "echo finished >'"
                                + events + "'"),
                LIMIT,
                List.of(),
                List.of("a/b")));
        channel.send(handler("touch '" + next + "'"));
        assertThat(read(events)).isEqualTo("started\n");
        connection.lose();
        write(go);

        assertThat(read(events)).isEqualTo("finished\n");
        open(shell, "bob", 1000).close();
        assertThat(folder.resolve("owed")).hasContent("c/d\n");
        assertThat(next).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void verboseOperationDoesNotBlockWhenNothingReadsItsOutput(String shell) throws Exception {
        Path events = fifo("events");
        try (ApplyChannel channel = open(shell, "me")) {
            channel.send(resource("yes | head -n 2000000; echo finished >'" + events + "'"));

            assertThat(read(events)).isEqualTo("finished\n");
        }
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void aDaemonCanPrintAfterItsOperationAndAfterTheConnectionIsLost(String shell) throws Exception {
        Path events = fifo("events");
        Path go = fifo("go");
        ShellConnection connection = connection(shell).likeSshd();
        ApplyChannel channel = ApplyChannel.open(connection, NONE, "me");
        String print = "read -r x <'" + go + "'; ls / || exit 1; echo printed >'" + events + "'";

        channel.send(resource("(" + print + "; " + print + ") & echo started"));
        assertThat(channel.await(started -> {}).output()).isEqualTo("started\n");
        write(go);
        assertThat(read(events)).isEqualTo("printed\n");
        connection.lose();
        write(go);

        assertThat(read(events)).isEqualTo("printed\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void onlyTheEndOfALongOutputIsKept(String shell) throws Exception {
        List<Outcome> outcomes = run(shell, resource("i=0; while [ $i -lt 20000 ]; do echo line $i; i=$((i+1)); done"));

        assertThat(outcomes.get(0).output())
                .endsWith("line 19999\n")
                .startsWith("line ")
                .hasSizeLessThan(20_000);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void pendingHandlersAreSavedBeforeTheChangeAndRemovedWhenTheyRun(String shell) throws Exception {
        Path pending = folder.resolve("owed");
        List<String> notes = List.of("nginx/reload nginx", "cdn/purge it's");

        List<Outcome> outcomes = run(
                shell,
                new Request(
                        number++, Kind.RESOURCE, Operation.of("x", "cat '" + pending + "'"), LIMIT, notes, List.of()),
                new Request(number++, Kind.RESOURCE, Operation.of("x", ":"), LIMIT, notes, List.of()),
                new Request(
                        number++,
                        Kind.HANDLER,
                        Operation.of("x", ":"),
                        LIMIT,
                        List.of(),
                        List.of("nginx/reload nginx")));

        assertThat(outcomes.get(0).output().strip().lines()).containsExactlyElementsOf(notes);
        assertThat(pending).hasContent("cdn/purge it's\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(pending)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void afterAnOptionalFailureTheNextOperationRuns(String shell) throws Exception {
        List<Outcome> outcomes = run(
                shell,
                new Request(number++, Kind.OPTIONAL, Operation.of("x", "false"), LIMIT, List.of(), List.of()),
                resource(":"),
                resource("false"),
                new Request(number++, Kind.OPTIONAL, Operation.of("x", ":"), LIMIT, List.of(), List.of()));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(1, 0, 1, Outcome.SKIPPED);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void oneHandlerCanClearSeveralPendingHandlers(String shell) throws Exception {
        run(
                shell,
                new Request(
                        number++,
                        Kind.RESOURCE,
                        Operation.of("x", ":"),
                        LIMIT,
                        List.of("a/b", "a/c", "a/d"),
                        List.of()),
                new Request(number++, Kind.HANDLER, Operation.of("x", ":"), LIMIT, List.of(), List.of("a/b", "a/d")));

        assertThat(folder.resolve("owed")).hasContent("a/c\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void aHandlerThatFailsStaysPending(String shell) throws Exception {
        run(
                shell,
                new Request(number++, Kind.RESOURCE, Operation.of("x", ":"), LIMIT, List.of("a/b"), List.of()),
                new Request(number++, Kind.HANDLER, Operation.of("x", "false"), LIMIT, List.of(), List.of("a/b")));

        assertThat(folder.resolve("owed")).hasContent("a/b\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void clearingTheLastPendingHandlerRemovesTheFile(String shell) throws Exception {
        run(
                shell,
                new Request(number++, Kind.RESOURCE, Operation.of("x", ":"), LIMIT, List.of("a/b"), List.of()),
                new Request(number++, Kind.HANDLER, Operation.of("x", ":"), LIMIT, List.of(), List.of("a/b")));

        assertThat(folder.resolve("owed")).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void aRebootIsPendingUntilTheNodeHasRebooted(String shell) throws Exception {
        List<String> notes = List.of("kernel/reboot", "nginx/reload nginx");
        run(shell, new Request(number++, Kind.RESOURCE, Operation.of("x", ":"), LIMIT, notes, List.of()));
        run(shell, resource(":"));
        assertThat(folder.resolve("owed")).hasContent("kernel/reboot\nnginx/reload nginx\n");

        Files.delete(folder.resolve("reboot")); // a reboot empties /run
        run(shell, resource(":"));

        assertThat(folder.resolve("owed")).hasContent("nginx/reload nginx\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void hostRecordsOnlyTheTriggersOfSuccessfulCommands(String shell) throws Exception {
        Trigger first = new Trigger("set the\npassword", Bytes.of("s3cret"));
        Trigger second = new Trigger("set the\npassword", Bytes.of("other"));
        Trigger another = new Trigger("index", Bytes.of("v1"));
        run(shell, triggered(":", first), triggered(":", another), triggered(":", second));
        run(shell, triggered("false", first), triggered(":", first));

        Path triggers = folder.resolve("triggers");
        assertThat(Files.readAllLines(triggers)).hasSize(2).noneMatch(line -> line.contains("s3cret"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(triggers)))
                .isEqualTo("rw-------");
        Map<String, Recorded> recorded = recorded(shell, second.name(), "index", "never ran");
        assertThat(recorded.get(second.name())).matches(value -> value.matches(second) && !value.matches(first));
        assertThat(recorded.get("index")).matches(value -> value.matches(another));
        assertThat(recorded.get("never ran")).isEqualTo(Recorded.NONE);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void commandFailsIfItsSuccessCannotBeRecorded(String shell) throws Exception {
        Files.createDirectories(folder.resolve("triggers.new"));

        List<Outcome> outcomes = run(shell, triggered("echo done", new Trigger("x", Bytes.of("v1"))));

        assertThat(outcomes.get(0).status()).isNotZero();
        assertThat(outcomes.get(0).output()).contains("runs again next time", "triggers");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void hostUndoesTheChanges(String shell) throws Exception {
        Path old = Files.writeString(folder.resolve("it's old"), "old\n");
        Path made = folder.resolve("made");
        Path target = Files.writeString(folder.resolve("target"), "old\n");
        Path link = Files.createSymbolicLink(folder.resolve("link"), target.getFileName());
        try (ApplyChannel channel = open(shell, "me")) {
            channel.protect(LIMIT);
            channel.send(saving("echo new >" + quote(old), "file " + quote(old)));
            channel.send(saving("echo new >" + link, "followed " + link));
            channel.send(saving("mkdir " + made + "; touch " + made + "/in", "file " + made, "file " + made + "/in"));
            channel.send(saving(":", "other 'command x'"));
            for (int i = 0; i < 4; i++) {
                assertThat(channel.await(started -> {}).status()).isZero();
            }
            assertThat(old).hasContent("new\n");
            assertThat(target).hasContent("new\n");

            Outcome undo = channel.undo();

            assertThat(undo.status()).as(undo.output()).isZero();
            assertThat(undo.output()).isEqualTo("command x\n");
            assertThat(channel.isUnconfirmed()).isFalse();
        }
        assertThat(old).hasContent("old\n");
        assertThat(target).hasContent("old\n");
        assertThat(link).isSymbolicLink();
        assertThat(made).doesNotExist();
        assertThat(folder).isDirectoryNotContaining("glob:**/undo.*");
    }

    /** Uses a fake nft that stores the table in a file. */
    @ParameterizedTest
    @MethodSource(SHELLS)
    void oldFirewallRulesAreRestored(String shell) throws Exception {
        Path table = Files.writeString(folder.resolve("table"), "old rules\n");
        Path nft = Files.writeString(folder.resolve("nft"), """
                #!/bin/sh
                case $1 in
                  list) cat %1$s ;;
                  -f) cat >%1$s ;;
                esac
                """.formatted(table));
        assertThat(nft.toFile().setExecutable(true)).isTrue();
        ShellConnection connection = connection(shell).with("PATH", folder + ":" + System.getenv("PATH"));
        Claim kernel = new FirewallDefault("drop")
                .footprint().claims().stream()
                        .filter(claim -> claim.backup() instanceof Backups.Script)
                        .findFirst()
                        .orElseThrow();
        String rules = String.join("\n", Undo.saving(Footprint.of(kernel)));
        try (ApplyChannel channel = ApplyChannel.open(connection, NONE, "me")) {
            channel.protect(LIMIT);
            channel.send(saving("echo new >" + table, rules));
            channel.send(saving("echo newer >" + table, rules));
            assertThat(channel.await(started -> {}).status()).isZero();
            assertThat(channel.await(started -> {}).status()).isZero();

            assertThat(channel.undo().output()).isEmpty();
        }
        assertThat(table).hasContent("add table inet suil\ndelete table inet suil\nold rules\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void filesWhoseOwnersChangedKeepTheirContent(String shell) throws Exception {
        Path tree = folder.resolve("a tree");
        Files.createDirectories(tree.resolve("deep"));
        Path file = Files.writeString(tree.resolve("deep/a log"), "1\n");
        Files.setPosixFilePermissions(tree.resolve("deep"), PosixFilePermissions.fromString("rwxr-x---"));
        try (ApplyChannel channel = open(shell, "me")) {
            channel.protect(LIMIT);
            channel.send(saving(
                    "chmod 777 " + quote(tree.resolve("deep")) + "; echo 2 >>" + quote(file), "owners " + quote(tree)));
            assertThat(channel.await(started -> {}).status()).isZero();

            Outcome undo = channel.undo();

            assertThat(undo.output()).isEmpty();
        }
        assertThat(file).hasContent("1\n2\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tree.resolve("deep"))))
                .isEqualTo("rwxr-x---");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/sh", "/bin/bash"}) // busybox would use its own sync
    void aDiskErrorDuringTheLoginFailsTheConfirmation(String shell) throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "old\n");
        String error = quote(folder.resolve("error"));
        // Like Linux, it reports an error only to the first caller.
        Path sync =
                Files.writeString(Files.createDirectory(folder.resolve("bin")).resolve("sync"), """
                #!/bin/sh
                rm %s 2>/dev/null || exit 0
                echo "sync: error syncing '/': Input/output error" >&2
                exit 1
                """.formatted(error));
        Files.setPosixFilePermissions(sync, PosixFilePermissions.fromString("rwx------"));
        ShellConnection connection = connection(shell).with("PATH", sync.getParent() + ":" + System.getenv("PATH"));
        try (ApplyChannel channel = ApplyChannel.open(connection, NONE, "me")) {
            channel.protect(LIMIT);
            channel.send(saving("echo new >" + quote(file) + "; : >" + error, "file " + quote(file)));
            assertThat(channel.await(started -> {}).status()).isZero();

            channel.flushAhead();

            assertThatThrownBy(channel::confirm).hasMessageContaining("did not reach the disk");
            assertThat(channel.undo().status()).isZero();
        }
        assertThat(file).hasContent("old");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void withoutALimitTheHostKeepsTheChangesAndDeletesItsCopies(String shell) throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "old\n");
        ShellConnection connection = connection(shell).likeSshd();
        ApplyChannel channel = ApplyChannel.open(connection, NONE, "me");
        channel.protect(Duration.ZERO);
        channel.send(saving("echo new >" + quote(file), "file " + quote(file)));
        assertThat(channel.await(started -> {}).status()).isZero();
        assertThat(hasUndo()).isTrue();

        connection.lose();

        awaitNoUndo();
        assertThat(file).hasContent("new");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void theHostItselfUndoesAnUnconfirmedApply(String shell) throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "old\n");
        ShellConnection connection = connection(shell).likeSshd();
        ApplyChannel channel = ApplyChannel.open(connection, NONE, "me");
        channel.protect(Duration.ofSeconds(1));
        channel.send(saving("echo new >" + file, "file " + file));
        assertThat(channel.await(started -> {}).status()).isZero();

        connection.lose();

        awaitNoUndo();
        assertThat(folder.resolve("undone")).exists();
        assertThat(file).hasContent("old\n");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void confirmingAnApplyRemovesItsUndoState(String shell) throws Exception {
        Path file = Files.writeString(folder.resolve("file"), "old\n");
        try (ApplyChannel channel = open(shell, "me")) {
            channel.protect(LIMIT);
            channel.send(saving("echo new >" + file, "file " + file));
            assertThat(channel.await(started -> {}).status()).isZero();
            assertThat(folder).isDirectoryContaining("glob:**/undo.*");

            channel.confirm();
        }
        assertThat(file).hasContent("new\n");
        assertThat(folder).isDirectoryNotContaining("glob:**/undo.*");
    }

    private Request saving(String script, String... saves) {
        return new Request(
                number++,
                Kind.RESOURCE,
                Operation.of("x", script),
                LIMIT,
                List.of(),
                List.of(),
                List.of(saves),
                List.of(),
                Request.Entries.NONE);
    }

    private static String quote(Path path) {
        return Sh.quote(path.toString());
    }

    /** Waits until the host has nothing left to undo. */
    private void awaitNoUndo() throws IOException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (hasUndo() && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(hasUndo()).isFalse();
    }

    private boolean hasUndo() throws IOException {
        try (DirectoryStream<Path> undo = Files.newDirectoryStream(folder, "undo.*")) {
            return undo.iterator().hasNext();
        }
    }

    private Request triggered(String script, Trigger trigger) {
        return request(ShellOperation.of(Operation.of("x", script)).withTrigger(trigger));
    }

    /** Reads the recorded values as the next run would. */
    private Map<String, Recorded> recorded(String shell, String... names) throws Exception {
        List<String> keys = List.of(names);
        List<Answer> answers = Reading.read(
                new ShellConnection(shell, "/bin/sh", folder),
                NONE,
                List.of(new Section("triggers", Triggers.INSTANCE.script(keys))),
                LIMIT);
        return Triggers.INSTANCE.parse(answers.get(0).output().toArray(), keys);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void concurrentApplyIsRefusedAndNamesTheLockHolder(String shell) throws Exception {
        try (ApplyChannel first = open(shell, "alice@laptop")) {
            assertThatThrownBy(() -> open(shell, "bob"))
                    .isInstanceOf(ApplyRefusedException.class)
                    .hasMessageContaining("alice@laptop");
            first.send(resource("sleep 30 >/dev/null 2>&1 &"));
            first.await(i -> {});
        }
        // A daemon that an operation started must not hold the lock; the shell itself needs a moment to end.
        open(shell, "bob", 50).close();
    }

    @Test
    void lockFailureReportsItsCause() throws Exception {
        Path file = Files.createFile(folder.resolve("file"));

        assertThatThrownBy(() ->
                        ApplyChannel.open(new ShellConnection("/bin/sh", "/bin/sh", file.resolve("below")), NONE, "me"))
                .isInstanceOf(ApplyRefusedException.class)
                .hasMessageContaining("cannot be locked");
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void outcomeIsUnknownIfTheShellExitsMidOperation(String shell) throws Exception {
        try (ApplyChannel channel = open(shell, "me")) {
            channel.send(resource("kill -KILL $PPID"));

            assertThatThrownBy(() -> channel.await(i -> {})).isInstanceOf(TransportException.class);
            assertThat(channel.pending()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "started",
                "ended 0",
                "ended 0 x",
                "ended 0 0 0",
                "ended 1 0",
                "ended x 0",
                "nonsense",
                "ended 0 $(head -c 5000 /dev/zero | tr '\\0' 0)"
            })
    void aForgedAnswerFailsTheOperationWithAMessage(String frame) throws Exception {
        Path shell = Files.writeString(folder.resolve("sh"), """
                #!/bin/sh
                [ "$1" = -s ] || exec /bin/sh "$@"
                read -r first
                eval "$first"
                printf '%%s ready\\n' "$frame_mark"
                printf '%%s %%s\\n' "$frame_mark" "%s"
                cat >/dev/null
                """.formatted(frame));
        assertThat(shell.toFile().setExecutable(true)).isTrue();

        try (ApplyChannel channel = open(shell.toString(), "me")) {
            channel.send(resource(":"));

            assertThatThrownBy(() -> channel.await(started -> {}))
                    .isInstanceOf(TransportException.class)
                    .hasMessageStartingWith("the host answered with ");
        }
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    @Needs(root = true)
    void anOperationRunsAsItsUser(String shell) throws Exception {

        List<Outcome> outcomes = run(
                shell,
                request(Operation.of("who", "id -un; cat; umask")
                        .as("nobody")
                        .withInput("in\n".getBytes(StandardCharsets.UTF_8))));

        assertThat(outcomes.get(0).output().strip()).isEqualTo("nobody\nin\n0022");
    }

    private List<Outcome> run(String shell, Request... requests) throws Exception {
        List<Outcome> outcomes = new ArrayList<>();
        try (ApplyChannel channel = open(shell, "me")) {
            for (Request request : requests) {
                channel.send(request);
            }
            while (channel.pending() > 0) {
                outcomes.add(channel.await(started -> {}));
            }
        }
        return outcomes;
    }

    private ApplyChannel open(String shell, String holder) throws TransportException, ApplyRefusedException {
        return ApplyChannel.open(connection(shell), NONE, holder);
    }

    private ShellConnection connection(String shell) {
        return new ShellConnection(shell, "/bin/sh", folder);
    }

    /** Creates a named pipe. Opening it blocks until the other end is opened. */
    private Path fifo(String name) throws Exception {
        Path fifo = folder.resolve(name);
        assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor())
                .isZero();
        return fifo;
    }

    private static String read(Path fifo) throws Exception {
        return inTime(() -> Files.readString(fifo));
    }

    private static void write(Path fifo) throws Exception {
        Path unused = inTime(() -> Files.writeString(fifo, "go\n"));
    }

    /** Uses a separate thread, because a blocked open cannot be interrupted. */
    private static <T> T inTime(Callable<T> action) throws Exception {
        FutureTask<T> task = new FutureTask<>(action);
        Thread thread = new Thread(task, "fifo");
        thread.setDaemon(true);
        thread.start();
        return task.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private ApplyChannel open(String shell, String holder, int tries) throws Exception {
        for (int i = 1; ; i++) {
            try {
                return open(shell, holder);
            } catch (ApplyRefusedException e) {
                if (i == tries) {
                    throw e;
                }
            }
        }
    }

    private Request resource(String script) {
        return request(Operation.of("x", script));
    }

    private Request request(Operation operation) {
        return new Request(number++, Kind.RESOURCE, operation, LIMIT, List.of(), List.of());
    }

    private Request handler(String script) {
        return new Request(number++, Kind.HANDLER, Operation.of("x", script), LIMIT, List.of(), List.of());
    }
}
