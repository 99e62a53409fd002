package dev.suil.ssh.internal.transport.mina;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.PtyChannelConfigurationHolder;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.logging.SimplifiedLog;

/**
 * The channel of one command. It does not log its data, for the same reason as {@link QuietSession}.
 *
 * <p>It sends nothing after it is closed. OpenSSH ends the whole connection if a client sends a packet for a channel
 * that both sides have closed. MINA answers the host's close message on its own thread, at any moment. So each packet
 * is sent before that answer, or not at all.
 */
final class CommandChannel extends ChannelExec {

    /**
     * How long the reply to the host's close message waits for an outgoing packet. That packet may be waiting for a key
     * exchange, which runs on the same thread, so an unlimited wait could deadlock.
     */
    private static final long PATIENCE_SECONDS = 1;

    private final ReentrantLock sending = new ReentrantLock();
    private volatile boolean over;

    CommandChannel(byte[] command, PtyChannelConfigurationHolder pty, Map<String, ?> env) {
        super(command, pty, env);
    }

    @Override
    protected SimplifiedLog getSimplifiedLogger() {
        return SimplifiedLog.EMPTY;
    }

    @Override
    public IoWriteFuture writePacket(Buffer buffer) throws IOException {
        sending.lock();
        try {
            return super.writePacket(buffer);
        } finally {
            sending.unlock();
        }
    }

    @Override
    protected boolean mayWrite() {
        return !over && super.mayWrite();
    }

    @Override
    public void handleClose() throws IOException {
        over = true;
        boolean quiet = false;
        try {
            quiet = sending.tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS);
            super.handleClose();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            super.handleClose();
        } finally {
            if (quiet) {
                sending.unlock();
            }
        }
    }

    /**
     * Closes the channel. Before that, it asks the host to send SIGTERM to the command: a command that neither reads
     * nor writes would not notice that the channel is closed. It does not wait for an answer, because a host that is
     * gone never sends one.
     *
     * @param running whether the command may still be running
     */
    void end(boolean running) {
        sending.lock();
        try {
            if (running && !over && isOpen()) {
                terminate();
            }
            close(!isOpen());
        } finally {
            sending.unlock();
        }
    }

    private void terminate() {
        try {
            Session session = getSession();
            Buffer request = session.createBuffer(SshConstants.SSH_MSG_CHANNEL_REQUEST);
            request.putUInt(getRecipient());
            request.putString("signal");
            request.putBoolean(false);
            request.putString("TERM");
            session.writePacket(request);
        } catch (IOException | RuntimeException e) {
            // the connection is gone, and the command with it
        }
    }
}
