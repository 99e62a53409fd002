package dev.suil.ssh.internal.transport;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Flushes each write, because Java buffers the input of a process, but commands answer line by line. */
public final class FlushingStream extends FilterOutputStream {

    public FlushingStream(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
        out.flush();
    }

    /** Does not flush, because that fails on the channel of a command that has already ended. */
    @Override
    public void close() throws IOException {
        out.close();
    }
}
