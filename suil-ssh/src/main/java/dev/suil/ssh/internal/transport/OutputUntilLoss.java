package dev.suil.ssh.internal.transport;

import dev.suil.internal.support.text.Messages;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** An output of a command on a host. Its end is an error if the connection was lost, which both clients would hide. */
public final class OutputUntilLoss extends FilterInputStream {

    /** Tells, at the end of the output, whether the connection ended before the command did. */
    public interface Loss {
        boolean happened() throws IOException;
    }

    private final String node;
    private final Loss loss;

    public OutputUntilLoss(InputStream in, String node, Loss loss) {
        super(in);
        this.node = node;
        this.loss = loss;
    }

    @Override
    public int read() throws IOException {
        return checked(in.read());
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        return checked(in.read(into, from, length));
    }

    @Override
    public int available() throws IOException {
        return Math.max(0, in.available());
    }

    private int checked(int read) throws IOException {
        if (read < 0 && loss.happened()) {
            throw new IOException(Messages.text("MinaExec.connectionLost", node));
        }
        return read;
    }
}
