package dev.suil.ssh;

import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * A command that runs on a node. Its standard output and error are separate and binary-safe. It has no terminal.
 *
 * <p>Read both outputs while the command runs, as with a local process. If one is not read, the command blocks after a
 * megabyte or two of output. Over SSH, the other output then blocks too.
 */
public interface Exec extends AutoCloseable {

    /** The command's standard input. Written bytes are sent immediately. Closing it signals end of file. */
    OutputStream stdin();

    /** The command's standard output. Reading throws an {@link java.io.IOException} if the connection was lost. */
    InputStream stdout();

    /** The command's standard error. Reading throws as with {@link #stdout}. */
    InputStream stderr();

    /**
     * Waits for the command to exit. Some output may arrive later, and a child process may keep the output streams
     * open.
     *
     * @return the exit status, or 128 plus the signal number if a signal ended the command (255 if the
     *     connector cannot tell which signal); empty if the command is
     *     still running after {@code limit}
     * @throws TransportException if the connection was lost before the status arrived
     */
    OptionalInt await(Duration limit) throws TransportException;

    /** Ends the command if it is still running, at least by closing its input and output. Never throws. */
    @Override
    void close();
}
