package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Run;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The input and the output of a command, in real shells. */
@Tag(Tier.VERIFY)
@Needs(linux = true)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CommandStreamsTest extends WorkspaceFixture {
    private final byte[] data = new byte[3_000_000];
    private final List<String> lines = new ArrayList<>();

    @BeforeEach
    void twoNodes() throws IOException {
        new Random(1).nextBytes(data);
        data[data.length - 1] = 1;
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: []");
        write("data/nodes/a.yaml", "role: web");
        write("data/nodes/b.yaml", "role: web");
    }

    @Test
    void bytesPassUnchangedAndErrorsStayApart() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertThat(exec(Run.node("a"), "cat; printf warned >&2", fed().withExecOutput(out))
                        .failures())
                .isEmpty();

        assertThat(out.toByteArray()).isEqualTo(data);
        assertThat(lines).containsExactly("warned");
    }

    @Test
    void everyNodeGetsTheInputAndOnlySuccessReplacesItsPrivateFile() throws IOException {
        Path out = root.resolve("out");

        assertThat(exec(Run.all(), "cat", fed().withExecOutputFolder(out)).failures())
                .isEmpty();
        assertThat(exec(Run.node("b"), "echo half; exit 3", fed().withExecOutputFolder(out))
                        .ok())
                .isFalse();

        assertThat(out.resolve("a")).hasBinaryContent(data);
        assertThat(out.resolve("b")).hasBinaryContent(data);
        assertThat(out.resolve("b.partial")).hasContent("half");
        assertThat(Files.getPosixFilePermissions(out.resolve("a"))).hasSize(2);
    }

    @Test
    void severalNodesCannotShareAStream() {
        assertThatThrownBy(() -> exec(Run.all(), "cat", fed().withExecOutput(new ByteArrayOutputStream())))
                .hasMessageContaining("needs one node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "error"})
    void commandNeverSeesTheEndOfABrokenInput(String how) {
        AtomicReference<SuilRun> run = new AtomicReference<>();
        CompletableFuture<String> running = new CompletableFuture<>();
        InputStream end = new FilterInputStream(InputStream.nullInputStream()) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                running.join(); // so the line has arrived while the command runs
                switch (how) {
                    case "stop" -> run.get().stop();

                    default -> throw new IOException("disk gone");
                }
                return -1;
            }
        };
        String script = "trap '' TERM HUP; echo $$; cat >/dev/null; touch " + root + "/went-on";

        RunSettings streams = settings.withExecInput(new SequenceInputStream(new ByteArrayInputStream(data), end))
                .withExecLines((node, text) -> running.complete(text.strip()));
        run.set(SuilRun.of(open(), Run.node("a"), streams));

        RunResult result = run.get().exec(script, null, events::add);

        assertThat(result.failures().get("a").message()).contains("the input broke off");
        assertThat(root.resolve("went-on")).doesNotExist();
    }

    @Test
    void longOutputIsWholeOrHasANotice() {
        exec(Run.node("a"), "seq 400000", shown());
        assertThat(lines).hasSize(400000).endsWith("400000");
        assertThat(notices()).isEmpty();

        exec(Run.node("a"), "seq 400000", settings);
        exec(Run.node("a"), "head -c 2000000 /dev/zero; echo; echo last", shown());
        assertThat(lines).endsWith("400000", "last");
        assertThat(notices()).containsExactly(NoticeCode.OUTPUT_CUT, NoticeCode.OUTPUT_CUT);
    }

    @Test
    void daemonOfALongScriptOutlivesTheRun() {
        assertThat(exec(Run.node("a"), "#".repeat(200_000) + "\ntail -f /dev/null & echo $!", shown())
                        .failures())
                .isEmpty();

        assertThat(ProcessHandle.of(Long.parseLong(lines.get(0))).map(ProcessHandle::destroyForcibly))
                .contains(true);
    }

    private List<NoticeCode> notices() {
        return events.stream()
                .filter(RunEvent.Notice.class::isInstance)
                .map(event -> ((RunEvent.Notice) event).code())
                .toList();
    }

    private RunSettings shown() {
        return settings.withExecLines((node, text) -> text.lines().forEach(lines::add));
    }

    private RunSettings fed() {
        return shown().withExecInput(new ByteArrayInputStream(data));
    }

    private RunResult exec(Run run, String script, RunSettings streams) {
        return SuilRun.of(open(), run, streams).exec(script, null, events::add);
    }
}
