package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * The program run by the {@code ProxyCommand} option. Its input and output are the connection to a host. MINA can only
 * connect to addresses, so this class opens a port on this machine and connects it to the program. The port accepts one
 * connection.
 */
final class ProxyCommand implements Proxy {

    private static final long PATIENCE_MILLIS = 1000;

    private final String command;
    private final ServerSocket port;
    private final Process process;
    private final Thread listening;
    private volatile String lastError = "";

    /** @param command a shell command in which all tokens, such as {@code %h}, are already replaced */
    ProxyCommand(String command, ChildEnvironment children) throws IOException {
        this.command = command;
        this.port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "exec " + command);
        children.clean(builder.environment());
        try {
            this.process = builder.start();
        } catch (IOException e) {
            port.close();
            throw e;
        }
        this.listening = Threads.daemon("suil-proxy", this::listen);
        Threads.daemon("suil-proxy", this::connect);
    }

    @Override
    public InetSocketAddress forward(String host, int hostPort) {
        return new InetSocketAddress(port.getInetAddress(), port.getLocalPort());
    }

    @Override
    public TransportException explain(Target target, TransportException failure) {
        try {
            // the reason is the last line on standard error, which may not have arrived yet
            listening.join(PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Failures.unreachable(
                Messages.text(
                        "ProxyCommand.cannotConnect",
                        target.label(),
                        command,
                        lastError.isEmpty() ? "" : " (" + lastError + ")"),
                Messages.text("Dialer.proxyCommandHint"),
                failure);
    }

    private void listen() {
        try (BufferedReader errors =
                new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8))) {
            errors.lines().filter(line -> !line.isBlank()).forEach(line -> lastError = line.strip());
        } catch (IOException | UncheckedIOException e) {
            // the program is being stopped
        }
    }

    private void connect() {
        try (port;
                Socket socket = port.accept()) {
            Threads.daemon("suil-proxy", () -> {
                try (OutputStream in = process.getOutputStream()) {
                    copy(socket.getInputStream(), in);
                } catch (IOException e) {
                    // one side has closed, which the other side will detect
                }
            });
            copy(process.getInputStream(), socket.getOutputStream());
        } catch (IOException e) {
            // suil closed the port, or the program ended: the session notices that its connection is lost
        }
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[1 << 15];
        for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
            to.write(buffer, 0, n);
            to.flush();
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        try {
            port.close();
        } catch (IOException e) {
            // nothing more can be done
        }
    }
}
