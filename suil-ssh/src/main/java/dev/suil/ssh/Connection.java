package dev.suil.ssh;

/** An open, authenticated connection to one node. Thread-safe. */
public interface Connection extends AutoCloseable {

    /** The user that commands run as. */
    String user();

    /**
     * Starts a command. The node's login shell parses it, and that can be any shell, so use only plain words and
     * single-quoted strings without {@code !} in {@code command}.
     *
     * @throws TransportException if the channel cannot be opened
     */
    Exec exec(String command) throws TransportException;

    /** Whether the connection is open, as far as is known. */
    boolean isOpen();

    /** Closes the connection and ends every command on it. Never throws. */
    @Override
    void close();
}
