package dev.suil.ssh.internal.nix;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.CancelledException;
import dev.suil.internal.types.nixos.NixosResource;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.shell.RootShell;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Copies a system to a host over suil's own connection. {@code nix copy} talks to a socket on this machine, and the
 * socket is forwarded to a Nix daemon in a root shell on the host. Root needs no signatures. Each instance can be used
 * only once.
 */
public final class NixCopy {

    private static final int BUFFER = 1 << 18;

    /** The maximum number of bytes accepted from a host. Most of them are download progress reports. */
    private static final int ANSWERS = 64 << 20;

    private final NixProgram program;
    private final RootShell shell;
    private final Consumer<String> notice;

    /**
     * When the last bytes were sent, in nanoseconds. Received bytes do not count, because a host could keep sending
     * forever.
     */
    private volatile long moved = System.nanoTime();

    /** @param shell reads a {@linkplain RootShell.Input#STREAM stream}; closed by the caller */
    public NixCopy(NixProgram program, RootShell shell, Consumer<String> notice) {
        this.program = program;
        this.shell = shell;
        this.notice = notice;
    }

    /**
     * Copies the system and protects it from the host's garbage collector.
     *
     * @param missing the paths that the host lacks
     * @param limit the idle timeout; a slow copy can take longer in total
     */
    public void copy(NixosResource resource, List<String> missing, Duration limit)
            throws NixException, TransportException {
        Path socket = program.file();
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            String path = resource.system().path();
            shell.send(Bundled.text(NixCopy.class, "receive.sh") + "receive " + Sh.quote(path) + " " + Sh.words(missing)
                    + "\n");
            await(background(this::ready), limit);
            if (missing.isEmpty()) {
                await(background(shell.out()::read), limit);
                return;
            }
            ProcessBuilder nix =
                    NixProgram.nix("copy", "--no-check-sigs", "--to", "unix://" + socket + "?max-connections=1", path);
            if (resource.fields().substitute().orElse(true)) {
                // Older Nix versions ignore --substitute-on-destination unless builders-use-substitutes is set.
                nix.command()
                        .addAll(List.of(
                                "--substitute-on-destination",
                                "--option",
                                "builders-use-substitutes",
                                "true",
                                "--substitute"));
            }
            Future<?> bridge = background(() -> bridge(server));
            try {
                await(background(() -> program.run(nix)), limit);
            } finally {
                // The host removes incomplete paths before its output ends. A lost connection explains any Nix error.
                if (!server.isOpen()) {
                    await(bridge, limit);
                }
            }
        } catch (IOException e) {
            throw new NixException(String.valueOf(e.getMessage()));
        }
    }

    private void ready() throws IOException, TransportException {
        int answer = shell.out().read();
        if (answer == 'w') {
            notice.accept(Messages.text("NixCopy.waiting"));
            answer = shell.out().read();
        }
        if (answer != 'r') {
            throw shell.ended();
        }
    }

    /**
     * Serves one client. It uses the channel directly, because the channel's two streams block each other on Java 17.
     */
    private void bridge(ServerSocketChannel server) throws IOException, NixException {
        try (SocketChannel client = server.accept()) {
            server.close();
            Future<?> unused = background(() -> send(client));
            byte[] bytes = new byte[BUFFER];
            long answered = 0;
            for (int n = shell.out().read(bytes); n >= 0; n = shell.out().read(bytes)) {
                answered += n;
                if (answered > ANSWERS) {
                    throw new NixException(Messages.text("NixCopy.endless", ANSWERS >> 20));
                }
                try {
                    client.write(ByteBuffer.wrap(bytes, 0, n));
                } catch (IOException e) {
                    // Nix has exited and reports the reason itself.
                }
            }
        }
    }

    private void send(SocketChannel client) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[BUFFER]);
        try (OutputStream host = shell.in()) {
            while (client.read(buffer.clear()) >= 0) {
                host.write(buffer.array(), buffer.arrayOffset(), buffer.position());
                host.flush();
                moved = System.nanoTime();
            }
        }
    }

    private interface Transfer {
        void run() throws IOException, TransportException, NixException;
    }

    /** Reads and writes have no timeout, so they run on background threads. */
    private static Future<?> background(Transfer work) {
        return NixProgram.background(() -> {
            work.run();
            return work;
        });
    }

    private void await(Future<?> work, Duration limit) throws NixException, TransportException {
        try {
            while (!isDone(work)) {
                program.checkStopped();
                if (System.nanoTime() - moved > limit.toNanos()) {
                    throw new NixException(Messages.text("NixCopy.stalled", limit.toSeconds()));
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TransportException lost) {
                throw lost;
            } else if (e.getCause() instanceof IOException broken) {
                throw shell.broken(broken);
            }
            throw new NixException(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        } finally {
            work.cancel(true);
        }
    }

    private static boolean isDone(Future<?> work) throws ExecutionException {
        try {
            work.get(100, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancelledException();
        }
    }
}
