package dev.suil.ssh.internal.engine.fleet;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.transport.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** An input that several nodes read, from a private temporary file. Thread-safe. */
final class SharedInput implements AutoCloseable {
    private final InputStream source;
    private final CompletableFuture<FileChannel> copied = new CompletableFuture<>();
    private @Nullable FileChannel file;

    SharedInput(InputStream source) {
        this.source = source;
    }

    /** Waits until the whole input is there, and returns it from its start. */
    InputStream open() throws IOException {
        start();
        try {
            return reader(copied.join());
        } catch (CompletionException e) {
            throw new IOException(
                    Messages.text(
                            "SharedInput.broken",
                            Objects.requireNonNull(e.getCause()).getMessage()),
                    e);
        }
    }

    private synchronized void start() throws IOException {
        if (file == null) {
            FileChannel created = FileChannel.open(
                    Files.createTempFile("suil-input-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            file = created;
            Threads.daemon("suil-input", () -> copy(created)); // a read of the input may never return
        }
    }

    private void copy(FileChannel target) {
        try {
            source.transferTo(Channels.newOutputStream(target));
            copied.complete(target);
        } catch (IOException | RuntimeException e) {
            copied.completeExceptionally(e);
        }
    }

    /** Makes {@link #open} fail, unless the whole input is there. */
    void breakOff(String why) {
        copied.completeExceptionally(new IOException(why));
    }

    private static InputStream reader(FileChannel whole) {
        return new InputStream() {
            private long position;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                int read = whole.read(ByteBuffer.wrap(into, from, length), position);
                position += Math.max(0, read);
                return read;
            }
        };
    }

    @Override
    public synchronized void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            // Its content is no longer needed.
        }
    }
}
