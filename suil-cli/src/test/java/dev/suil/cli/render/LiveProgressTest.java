package dev.suil.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.process.Terminal;
import dev.suil.ssh.NoticeCode;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events;
import dev.suil.ssh.internal.report.text.Colours;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LiveProgressTest {

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final PrintStream terminal = new PrintStream(written, false, StandardCharsets.UTF_8);
    private final AtomicLong now = new AtomicLong();
    private Terminal.Size size = new Terminal.Size(24, 80);

    @Test
    void eachActiveNodeHasALineBelowTheOutput() {
        LiveProgress live = live(24, 40);

        live.on(new Events.NodeStarted("a"));
        live.on(new Events.NodeStarted("b"));
        written.reset();
        now.addAndGet(Duration.ofSeconds(12).toNanos());
        live.on(new Events.OperationStarted("a", "nginx", "file /x", "write /a/long/path/to/something"));

        assertThat(written()).isEqualTo("""
                        \u001B[2A\u001B[JOperationStarted
                          a  apply  0 s   nginx: write /a/long…
                          b         12 s
                        """);
    }

    @Test
    void transferKeepsItsFiguresIfTheLineIsCut() {
        LiveProgress live = live(24, 60);
        live.on(new Events.OperationStarted("a", "app", "file /x", "write /a/long/path/to/something"));

        live.on(new Events.TransferProgressed("a", "app", "file /x", "write", 3L << 29, 3L << 30));
        assertThat(written()).endsWith("\n  a  apply  0 s  app: write /a/long/…: 1.5 of 3.0 GiB (50%)\n");

        live.on(new Events.TransferProgressed("a", "app", "file /x", "write", 3L << 30, 3L << 30));
        assertThat(written()).endsWith("app: write /a/long/path/to/something\n");
    }

    @Test
    void nothingIsErasedOnceSshMayAsk() {
        LiveProgress live = live(24, 40);
        live.on(new Events.NodeStarted("a"));
        live.on(new Events.Notice("using ssh", NoticeCode.OPENSSH_FALLBACK));
        written.reset();

        live.on(new Events.NodeStarted("b"));

        assertThat(written()).isEqualTo("NodeStarted\n");
    }

    @Test
    void nodesThatDoNotFitAreCounted() {
        LiveProgress live = live(6, 40);
        for (String node : new String[] {"a", "b", "c", "d"}) {
            written.reset();
            live.on(new Events.NodeStarted(node));
        }

        assertThat(written()).endsWith("NodeStarted\n  a    0 s\n  b    0 s\n  and 2 more\n");
    }

    @Test
    void linesOfFinishedNodesAreRemoved() {
        LiveProgress live = live(24, 40);
        live.on(new Events.NodeStarted("a"));
        live.on(new Events.NodeStarted("b"));
        written.reset();

        live.on(new Events.NodeEnded("a", NodeResult.CHANGED, 1, null, null, Duration.ZERO, null, null));
        live.close();

        assertThat(written()).isEqualTo("\u001B[2A\u001B[JNodeEnded\n  b    0 s\n\u001B[1A\u001B[J");
    }

    @Test
    void longNameLeavesRoomForTheCurrentStep() {
        LiveProgress live = live(24, 40);
        live.on(new Events.NodeStarted("a.very.long.name.example.com"));
        written.reset();

        live.on(new Events.OperationStarted("a.very.long.name.example.com", "nginx", "file /x", "write /x"));

        assertThat(written()).endsWith("\n  a.very.long.…  apply  0 s  nginx: …\n");
    }

    @Test
    void linesWrappedByANarrowerTerminalAreFullyErased() {
        LiveProgress live = live(24, 40);
        live.on(new Events.NodeStarted("a"));
        live.on(new Events.OperationStarted("a", "nginx", "file /x", "write /a/long/path/to/something"));
        written.reset();

        size = new Terminal.Size(24, 20);
        live.close();

        assertThat(written()).isEqualTo("\u001B[2A\u001B[J");
    }

    private LiveProgress live(int rows, int columns) {
        size = new Terminal.Size(rows, columns);
        return new LiveProgress(
                event -> terminal.print(event.getClass().getSimpleName() + "\n"),
                terminal,
                new Colours(false),
                () -> size,
                now::get);
    }

    private String written() {
        return written.toString(StandardCharsets.UTF_8);
    }
}
