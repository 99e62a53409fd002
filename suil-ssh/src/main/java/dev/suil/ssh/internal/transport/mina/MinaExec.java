package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.FlushingStream;
import dev.suil.ssh.internal.transport.OutputUntilLoss;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelListener;
import org.apache.sshd.server.Signal;
import org.jspecify.annotations.Nullable;

/**
 * A command on an exec channel. It implements its own waiting, because MINA's {@code waitFor} cannot be interrupted.
 */
final class MinaExec implements Exec {

    private final String node;
    private final CommandChannel channel;
    private volatile boolean closedHere;

    MinaExec(String node, CommandChannel channel) {
        this.node = node;
        this.channel = channel;
        channel.addChannelListener(new ChannelListener() {
            @Override
            public void channelStateChanged(Channel which, @Nullable String hint) {
                signal();
            }

            @Override
            public void channelClosed(Channel which, @Nullable Throwable reason) {
                signal();
            }
        });
        channel.addCloseFutureListener(future -> signal());
    }

    @Override
    public OutputStream stdin() {
        return new FlushingStream(channel.getInvertedIn());
    }

    @Override
    public InputStream stdout() {
        return new OutputUntilLoss(channel.getInvertedOut(), node, this::isLost);
    }

    @Override
    public InputStream stderr() {
        return new OutputUntilLoss(channel.getInvertedErr(), node, this::isLost);
    }

    @Override
    public synchronized OptionalInt await(Duration limit) throws TransportException {
        long end = System.nanoTime() + limit.toNanos();
        try {
            while (!isEnded()) {
                if (channel.isClosed() || channel.isClosing()) {
                    throw new TransportFailure(
                            Kind.LOST,
                            closedHere
                                    ? Messages.text("MinaExec.commandCancelled", node)
                                    : Messages.text("MinaExec.lostDuringCommand", node),
                            closedHere ? "" : Messages.text("MinaExec.connectionLostHint"));
                }
                long left = end - System.nanoTime();
                if (left <= 0) {
                    return OptionalInt.empty();
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return OptionalInt.of(status());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransportFailure(Kind.LOST, Messages.text("MinaExec.interrupted", node), "", e);
        }
    }

    @Override
    public void close() {
        closedHere = true;
        channel.end(!isEnded());
        signal();
    }

    private boolean isEnded() {
        return channel.getExitStatus() != null || channel.getExitSignal() != null;
    }

    private int status() {
        Integer status = channel.getExitStatus();
        String signal = channel.getExitSignal();
        return status != null ? status : status(signal == null ? "" : signal);
    }

    /** The exit status that a shell would report: 128 plus the signal's number, or 128 if MINA does not know it. */
    private static int status(String signal) {
        String name = signal.startsWith("SIG") ? signal.substring(3) : signal;
        Signal known = Signal.get(name.equals("ABRT") ? "IOT" : name);
        return 128 + (known == null ? 0 : known.getNumeric());
    }

    private synchronized void signal() {
        notifyAll();
    }

    private boolean isLost() {
        return !channel.isEofSignalled() && !isEnded();
    }
}
