package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.shell.Request.Kind;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends files as streams to real shells. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
final class TransferTest {

    private static final String SHELLS = "dev.suil.ssh.internal.shell.ShellConnection#shells";
    private static final String SH = "/bin/sh";
    private static final int SIZE = 3_000_001;

    @TempDir
    Path folder;

    private Path source;
    private Path target;
    private Bytes content;
    private int number;

    @BeforeEach
    void write() throws IOException {
        byte[] bytes = new byte[SIZE];
        new Random(1).nextBytes(bytes);
        source = Files.write(folder.resolve("source"), bytes);
        target = folder.resolve("target");
        content = Bytes.ofFile(source);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void filesArriveByteForByteBetweenOtherOperations(String shell) throws Exception {
        List<Outcome> outcomes = run(
                shell,
                request(Operation.of("x", "echo before")),
                placing(),
                reading("sha256sum"),
                request(Operation.of("x", "cat; echo after")));

        assertThat(outcomes)
                .extracting(outcome -> outcome.output().strip())
                .containsExactly("before", "", content.sha256() + "  -", "after");
        assertThat(target).hasSameBinaryContentAs(source);
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void inputThatIsNotReadIsNeverRunAsCommands(String shell) throws Exception {
        Files.writeString(source, ("touch " + target + "\n").repeat(100_000));
        content = Bytes.ofFile(source);

        List<Outcome> outcomes =
                run(shell, reading("exit 0"), reading("cat >/dev/full"), placing(), handler("echo after"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(0, 1, Outcome.SKIPPED, 0);
        assertThat(outcomes.get(1).output()).contains("No space left on device");
        assertThat(target).doesNotExist();
    }

    @Test
    void signsOfLifeDoNotGetIntoTheFile() throws Exception {
        try (ApplyChannel channel = open(connection(SH))) {
            channel.protect(Duration.ofMillis(8));
            channel.send(placing());

            assertThat(channel.await(started -> {}).status()).isZero();
        }
        assertThat(target).hasSameBinaryContentAs(source);
    }

    @Test
    void progressEndsWithTheWholeSize() throws Exception {
        List<String> reports = new ArrayList<>();
        try (ApplyChannel channel = open(connection(SH))) {
            channel.send(placing());
            channel.await(started -> {}, (sent, total) -> reports.add(sent + " of " + total));
        }

        assertThat(reports).endsWith(SIZE + " of " + SIZE).doesNotHaveDuplicates();
    }

    @Test
    void timeLimitDoesNotEndATransferThatMakesProgress() throws Exception {
        Operation slow = Operation.of("x", "sleep 2; cat >'" + target + "'").withInput(content);

        assertThat(run(SH, request(slow.withTimeout(Duration.ofSeconds(1)))))
                .extracting(Outcome::status)
                .containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"overwritten", "shortened", "deleted"})
    void changedFileStopsTheScriptBeforeItsInputEnds(String how) throws Exception {
        try (ApplyChannel channel = open(connection(SH))) {
            channel.send(placing());
            channel.send(handler("echo after"));

            Outcome outcome = channel.await(started -> change(how));

            assertThat(outcome.status()).isOne();
            assertThat(outcome.output()).contains("cannot send " + source, "during this run");
            assertThat(channel.await(started -> {}).output()).contains("after");
        }
        assertThat(target).doesNotExist();
    }

    @ParameterizedTest
    @MethodSource(SHELLS)
    void fileThatIsCutInTheMiddleOfAPieceIsRefused(String shell) throws Exception {
        String cut = "head -c 100000 >/dev/null; truncate -s 2000000 '" + source + "'; ";

        List<Outcome> outcomes = run(shell, reading(cut + "cat >/dev/null; touch '" + target + "'"), handler("true"));

        assertThat(outcomes).extracting(Outcome::status).containsExactly(1, 0);
        assertThat(outcomes.get(0).output()).contains("the file changed during this run");
        assertThat(target).doesNotExist();
    }

    @Test
    void smallFileThatChangedFailsItsOperation() throws Exception {
        content = Bytes.ofFile(Files.writeString(source, "old"));
        Files.writeString(source, "new");

        assertThat(run(SH, placing()).get(0).output()).contains("the file changed during this run");
        assertThat(target).doesNotExist();
    }

    @Test
    void lostConnectionStopsTheScriptBeforeItsInputEnds() throws Exception {
        ShellConnection connection = connection(SH).likeSshd();
        try (ApplyChannel channel = open(connection)) {
            channel.send(placing());

            assertThatThrownBy(() -> channel.await(started -> lose(connection))).isInstanceOf(TransportException.class);
            // The shell holds the lock until the operation has ended.
            assertThat(new ProcessBuilder("flock", "-w", "30", folder + "/lock", "true")
                            .start()
                            .waitFor())
                    .isZero();
        }
        assertThat(target).doesNotExist();
    }

    private static void lose(ShellConnection connection) {
        try {
            connection.lose();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Keeps the time of the file, so that only its content shows the change. */
    private void change(String how) {
        try (RandomAccessFile file = new RandomAccessFile(source.toFile(), "rw")) {
            FileTime time = Files.getLastModifiedTime(source);
            file.writeLong(0);
            file.setLength(how.equals("shortened") ? 10 : SIZE);
            Files.setLastModifiedTime(source, time);
            if (how.equals("deleted")) {
                Files.delete(source);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Request placing() {
        return reading("cat >'" + target + ".new'; mv '" + target + ".new' '" + target + "'");
    }

    private Request reading(String script) {
        return request(Operation.of("x", script).withInput(content));
    }

    private Request request(Operation operation) {
        return new Request(number++, Kind.RESOURCE, operation, Duration.ofSeconds(30), List.of(), List.of());
    }

    private Request handler(String script) {
        Operation operation = Operation.of("x", script);
        return new Request(number++, Kind.HANDLER, operation, Duration.ofSeconds(30), List.of(), List.of());
    }

    private List<Outcome> run(String shell, Request... requests) throws Exception {
        List<Outcome> outcomes = new ArrayList<>();
        try (ApplyChannel channel = open(connection(shell))) {
            for (Request request : requests) {
                channel.send(request);
            }
            while (channel.pending() > 0) {
                outcomes.add(channel.await(started -> {}));
            }
        }
        return outcomes;
    }

    private ShellConnection connection(String shell) {
        return new ShellConnection(shell, SH, folder);
    }

    private static ApplyChannel open(ShellConnection connection) throws Exception {
        return ApplyChannel.open(connection, new Elevation(false, null, null), "me");
    }
}
