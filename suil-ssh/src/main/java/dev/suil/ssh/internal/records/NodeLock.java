package dev.suil.ssh.internal.records;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A workspace lock for one node, stored in {@code .runs/.locks/<node>}. It never outlives the process. */
public final class NodeLock implements AutoCloseable {

    private final Path file;
    private final FileChannel channel;

    private NodeLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Takes the lock.
     *
     * @param holder a one-line description of the lock holder
     * @return the lock, or empty if another apply holds it; see {@link #holder}
     */
    public static Optional<NodeLock> take(Path workspace, String node, String holder) throws IOException {
        return take(file(workspace, node), holder);
    }

    /** Takes the lock that marks a run as active. Its name starts with a dot, so it cannot clash with a node name. */
    static Optional<NodeLock> ofRun(Path workspace, String run, String holder) throws IOException {
        return take(file(workspace, "." + run), holder);
    }

    private static Optional<NodeLock> take(Path file, String holder) throws IOException {
        PrivateFiles.folders(PrivateFiles.parent(file));
        PrivateFiles.ignoreInGit(PrivateFiles.parent(PrivateFiles.parent(file)), "*\n");
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PrivateFiles.permissions(file, "rw-------"));
        boolean taken = false;
        try {
            @Nullable FileLock lock = tryLock(channel);
            if (lock == null) {
                return Optional.empty();
            }
            channel.truncate(0);
            ByteBuffer text = ByteBuffer.wrap((holder + "\n").getBytes(StandardCharsets.UTF_8));
            while (text.hasRemaining()) {
                channel.write(text);
            }
            taken = true;
            return Optional.of(new NodeLock(file, channel));
        } finally {
            if (!taken) {
                channel.close();
            }
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /** The current or last holder of the lock. */
    public static String holder(Path workspace, String node) {
        try {
            return Files.readString(file(workspace, node)).strip();
        } catch (IOException e) {
            return Messages.text("NodeLock.unknownHolder");
        }
    }

    private static Path file(Path workspace, String node) {
        return RunFolder.runs(workspace).resolve(".locks").resolve(node);
    }

    /** Releases the lock and deletes its file. Use this only for a lock that will not be taken again. */
    void closeAndDelete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // A leftover file is harmless.
        }
        close();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // The lock is released in any case.
        }
    }
}
