package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A connection to the control socket of an {@code ssh} master. One thread may read while others send. */
final class ControlSocket implements AutoCloseable {

    private static final int HELLO = 1;
    private static final int VERSION = 4;
    private static final int TERMINATE = 0x10000005;
    private static final int STOP_LISTENING = 0x10000009;
    private static final int PROXY = 0x1000000f;
    private static final int OK = 0x80000001;
    private static final int PROXY_READY = 0x8000000f;
    private static final int LONGEST = 1 << 20;

    /** Long enough for a master that asks the user before it shares its connection. */
    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final SocketChannel socket;

    ControlSocket(Path path) throws IOException {
        socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
        ask(new Packet().number(HELLO).number(VERSION), HELLO);
    }

    /** From now on, the socket carries the channel messages of the SSH protocol (RFC 4254). */
    void startProxy() throws IOException {
        ask(new Packet().number(PROXY).number(0), PROXY_READY);
    }

    /** Makes the master accept nobody else, and exit after its last client, even if suil is killed. */
    void stopListening() throws IOException {
        ask(new Packet().number(STOP_LISTENING).number(0), OK);
    }

    /** Makes the master exit now, and closes the socket. */
    void terminate() {
        try {
            send(new Packet().number(TERMINATE).number(0));
        } catch (IOException e) {
            // it has exited already
        }
        close();
    }

    private void ask(Packet request, int expected) throws IOException {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Void> unused = answered.orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((done, late) -> {
                    if (late != null) {
                        close();
                    }
                });
        try {
            send(request);
            ByteBuffer answer = read();
            if (answer.remaining() < Integer.BYTES || answer.getInt() != expected) {
                throw new IOException(Messages.text("ControlSocket.unexpected"));
            }
        } catch (IOException e) {
            close();
            throw e;
        } finally {
            answered.complete(null);
        }
    }

    synchronized void send(Packet packet) throws IOException {
        ByteBuffer bytes = packet.framed();
        // a pending interrupt would close the socket, and end the other commands too
        boolean interrupted = Thread.interrupted();
        try {
            while (bytes.hasRemaining()) {
                socket.write(bytes);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the next message. */
    ByteBuffer read() throws IOException {
        int length = read(Integer.BYTES).getInt();
        if (length < 0 || length > LONGEST) {
            throw new IOException(Messages.text("ControlSocket.unexpected"));
        }
        return read(length);
    }

    private ByteBuffer read(int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (socket.read(bytes) < 0) {
                throw new EOFException(Messages.text("ControlSocket.ended"));
            }
        }
        return bytes.flip();
    }

    /** Sends nothing more. The master handles what it has received, and then closes its side. */
    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // nothing more can be done
        }
    }
}
