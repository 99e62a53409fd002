package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.TransportException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A command on a session channel of a {@link MuxConnection}. It sends only while it holds its lock, because sshd ends
 * the whole connection if a message follows the one that closes the channel.
 */
final class MuxExec implements Exec {

    /** How many bytes the host may send before they are read. */
    private static final int WINDOW = 2 << 20;

    private static final int CHUNK = 32 << 10;

    /** The signals of RFC 4254, at the index of their number on Linux. */
    private static final List<String> SIGNALS = List.of(
            "", "HUP", "INT", "QUIT", "ILL", "", "ABRT", "", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE", "ALRM",
            "TERM");

    private final String node;
    private final ControlSocket socket;
    private final Output out = new Output();
    private final Output err = new Output();

    /** The host's number for the channel; null until it is open. */
    private @Nullable Integer remote;

    /** Why the host does not open the channel or start the command; null unless it refused. */
    private @Nullable String refusal;

    private @Nullable Integer status;
    private long maySend;
    private int largest;
    private int mayReceive = WINDOW;
    private int consumed;
    private boolean started;
    private boolean inputEnded;
    private boolean outputEnded;
    private boolean closedHere;

    /** Whether nothing more is sent, because the channel is closed or the connection is lost. */
    private boolean over;

    MuxExec(String node, ControlSocket socket) {
        this.node = node;
        this.socket = socket;
    }

    /**
     * Opens the channel.
     *
     * @return why the host refuses; null if the channel is open
     * @throws IOException if the host does not answer
     */
    synchronized @Nullable String open(int number, Duration limit) throws IOException {
        socket.send(Packet.of(Packet.OPEN)
                .string("session")
                .number(number)
                .number(WINDOW)
                .number(CHUNK));
        waitFor(() -> remote != null || over, limit);
        if (remote == null && refusal == null) {
            close();
            throw lost();
        }
        return refusal;
    }

    /** @param variables each as {@code NAME=value} */
    synchronized void start(String command, List<String> variables, boolean forwardAgent) throws IOException {
        if (forwardAgent) {
            send(request("auth-agent-req@openssh.com", false));
        }
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            send(request("env", false).string(parts[0]).string(parts.length > 1 ? parts[1] : ""));
        }
        send(request("exec", true).string(command));
    }

    /** Asks the host for a sign of life. Returns false if the channel cannot carry the question. */
    synchronized boolean ping() throws IOException {
        if (!started || over) {
            return false;
        }
        send(request("keepalive@openssh.com", true));
        return true;
    }

    /** Handles a message from the host. */
    synchronized void receive(int type, ByteBuffer message) throws IOException {
        switch (type) {
            case Packet.OPENED -> {
                remote = message.getInt();
                maySend = Integer.toUnsignedLong(message.getInt());
                largest = (int) Math.max(1, Math.min(CHUNK, Integer.toUnsignedLong(message.getInt())));
                if (closedHere) {
                    end();
                }
            }
            case Packet.NOT_OPENED -> {
                refusal = Packet.text(afterCode(message));
                over = true;
            }
            case Packet.WINDOW -> maySend += Integer.toUnsignedLong(message.getInt());
            case Packet.DATA -> out.add(Packet.data(message));
            case Packet.ERROR_DATA -> err.add(Packet.data(afterCode(message)));
            case Packet.EOF -> outputEnded = true;
            case Packet.CLOSE -> end();
            case Packet.REQUEST -> answer(Packet.text(message), message);
            case Packet.SUCCESS -> started = true;
            case Packet.FAILURE -> {
                // later failures answer the keepalives
                if (!started) {
                    refusal = Messages.text("MuxExec.requestFailed");
                    end();
                }
            }
            default -> throw new IOException(Messages.text("ControlSocket.unexpected"));
        }
        notifyAll();
    }

    private static ByteBuffer afterCode(ByteBuffer message) {
        return message.position(message.position() + Integer.BYTES);
    }

    private void answer(String request, ByteBuffer message) throws IOException {
        boolean wantsReply = message.get() != 0;
        if (request.equals("exit-status")) {
            status = message.getInt();
        } else if (request.equals("exit-signal")) {
            status = 128 + Math.max(0, SIGNALS.indexOf(Packet.text(message)));
        }
        if (wantsReply && !over) {
            send(packet(Packet.FAILURE));
        }
    }

    /** Call this if the connection is closed or lost. */
    synchronized void disconnected() {
        over = true;
        notifyAll();
    }

    @Override
    public OutputStream stdin() {
        return new Input();
    }

    @Override
    public InputStream stdout() {
        return out;
    }

    @Override
    public InputStream stderr() {
        return err;
    }

    @Override
    public synchronized OptionalInt await(Duration limit) throws TransportException {
        try {
            waitFor(() -> status != null || over, limit);
        } catch (InterruptedIOException e) {
            throw new TransportException(Kind.LOST, Messages.text("MinaExec.interrupted", node), "", e);
        }
        if (status != null) {
            return OptionalInt.of(status);
        } else if (!over) {
            return OptionalInt.empty();
        } else if (refusal != null) {
            throw refused(node, refusal);
        }
        throw new TransportException(
                Kind.LOST,
                closedHere
                        ? Messages.text("MinaExec.commandCancelled", node)
                        : Messages.text("MinaExec.lostDuringCommand", node),
                closedHere ? "" : Messages.text("MinaExec.connectionLostHint"),
                null);
    }

    static TransportException refused(String node, String why) {
        return new TransportException(
                Kind.UNREACHABLE,
                Messages.text("MinaConnection.commandRefused", node, why),
                Messages.text("MinaConnection.commandRefusedHint"),
                null);
    }

    /** Also sends SIGTERM: a command that neither reads nor writes would not notice that the channel is closed. */
    @Override
    public synchronized void close() {
        closedHere = true;
        try {
            if (remote != null && !over) {
                if (status == null) {
                    send(request("signal", false).string("TERM"));
                }
                end();
            }
        } catch (IOException e) {
            // the connection is gone, and the command with it
            over = true;
        }
        notifyAll();
    }

    private void end() throws IOException {
        if (!over) {
            send(packet(Packet.CLOSE));
            over = true;
        }
    }

    private Packet packet(int type) {
        return Packet.of(type).number(Objects.requireNonNull(remote));
    }

    private Packet request(String name, boolean wantsReply) {
        return packet(Packet.REQUEST).string(name).flag(wantsReply);
    }

    private void send(Packet packet) throws IOException {
        if (over) {
            throw lost();
        }
        socket.send(packet);
    }

    private IOException lost() {
        return new IOException(Messages.text("MinaExec.connectionLost", node));
    }

    /** @param limit null for none */
    private void waitFor(BooleanSupplier condition, @Nullable Duration limit) throws InterruptedIOException {
        long start = System.nanoTime();
        try {
            while (!condition.getAsBoolean()) {
                if (limit == null) {
                    wait();
                    continue;
                }
                long left = limit.toNanos() - (System.nanoTime() - start);
                if (left <= 0) {
                    return;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(Messages.text("MinaExec.interrupted", node));
        }
    }

    private final class Input extends OutputStream {

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            int sent = 0;
            while (sent < length) {
                synchronized (MuxExec.this) {
                    waitFor(() -> maySend > 0 || over || inputEnded, null);
                    if (inputEnded) {
                        throw new IOException(Messages.text("MuxExec.inputClosed"));
                    }
                    int size = (int) Math.min(Math.min(length - sent, largest), maySend);
                    send(packet(Packet.DATA).string(bytes, from + sent, size));
                    maySend -= size;
                    sent += size;
                }
            }
        }

        @Override
        public void close() throws IOException {
            synchronized (MuxExec.this) {
                if (!inputEnded && !over) {
                    send(packet(Packet.EOF));
                }
                inputEnded = true;
                MuxExec.this.notifyAll();
            }
        }
    }

    private final class Output extends InputStream {

        private final Deque<ByteBuffer> unread = new ArrayDeque<>();

        void add(ByteBuffer data) throws IOException {
            mayReceive -= data.remaining();
            if (mayReceive < 0) {
                throw new IOException(Messages.text("ControlSocket.unexpected"));
            }
            if (data.hasRemaining()) {
                unread.add(data);
            }
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            synchronized (MuxExec.this) {
                waitFor(() -> !unread.isEmpty() || outputEnded || over, null);
                ByteBuffer first = unread.peek();
                if (first == null) {
                    if (!outputEnded && status == null) {
                        throw lost();
                    }
                    return -1;
                }
                int size = Math.min(length, first.remaining());
                first.get(into, from, size);
                if (!first.hasRemaining()) {
                    unread.remove();
                }
                consumed += size;
                if (consumed >= WINDOW / 4 && !over) {
                    send(packet(Packet.WINDOW).number(consumed));
                    mayReceive += consumed;
                    consumed = 0;
                }
                return size;
            }
        }

        @Override
        public int available() {
            synchronized (MuxExec.this) {
                return unread.isEmpty() ? 0 : unread.element().remaining();
            }
        }
    }
}
