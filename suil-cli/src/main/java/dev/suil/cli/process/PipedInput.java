package dev.suil.cli.process;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Standard input that is passed on to hosts. */
public final class PipedInput extends FilterInputStream {
    private static final int TYPE = 0170000;
    private static final int PIPE = 0010000;
    private static final int DEVICE = 0020000;
    private static final int FILE = 0100000;
    private static final long SIGNAL_MILLIS = 500;

    private PipedInput(InputStream in) {
        super(in);
    }

    /** Ctrl-C also ends the program that writes to a pipe. So the end of a pipe waits until the signal has arrived too. */
    public static InputStream of(ProcessContext context) {
        return type(context) == FILE ? context.in() : new PipedInput(context.in());
    }

    /** Whether there is input, or a pipe that may bring some. It reads nothing, because the input may be for a shell loop. */
    public static boolean isWaiting(ProcessContext context) {
        int type = type(context);
        try {
            return !context.inTerminal()
                    && type != DEVICE
                    && (type == PIPE || context.in().available() > 0);
        } catch (IOException e) {
            return false; // it is closed
        }
    }

    /** 0 if it is not known. */
    private static int type(ProcessContext context) {
        try {
            return context.in().equals(System.in)
                    ? (int) Files.getAttribute(Path.of("/dev/stdin"), "unix:mode") & TYPE
                    : FILE;
        } catch (IOException | UnsupportedOperationException e) {
            return 0;
        }
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read = in.read(into, from, length);
        if (read < 0) {
            try {
                Thread.sleep(SIGNAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        return read;
    }
}
