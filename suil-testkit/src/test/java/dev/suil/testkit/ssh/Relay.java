package dev.suil.testkit.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Relays one connection to a local port, and can drop its traffic. */
final class Relay implements AutoCloseable {

    private final ServerSocket door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket server;
    private final Thread up;
    private volatile boolean silent;
    private int heard;

    Relay(int port) throws IOException {
        server = new Socket(InetAddress.getLoopbackAddress(), port);
        up = new Thread(this::up);
        up.start();
    }

    int port() {
        return door.getLocalPort();
    }

    /** Drops all further traffic in both directions. */
    void silence() {
        silent = true;
    }

    /** The number of keep-alive messages that the client sent before it disconnected. */
    int heard() throws InterruptedException {
        up.join();
        return heard;
    }

    private void up() {
        try (Socket client = door.accept()) {
            Thread down = new Thread(() -> pass(server, client, false));
            down.start();
            pass(client, server, true);
        } catch (IOException e) {
            // no client connected
        }
    }

    private void pass(Socket from, Socket to, boolean counted) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[1 << 16];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                if (!silent) {
                    out.write(buffer, 0, n);
                } else if (counted) {
                    heard++;
                }
            }
        } catch (IOException e) {
            // one side hung up
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
        server.close();
    }
}
