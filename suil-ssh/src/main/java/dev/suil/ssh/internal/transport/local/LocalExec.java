package dev.suil.ssh.internal.transport.local;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.FlushingStream;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** A command that runs on this machine. */
final class LocalExec implements Exec {

    private final Process process;
    private final OutputStream stdin;

    LocalExec(Process process) {
        this.process = process;
        this.stdin = new FlushingStream(process.getOutputStream());
    }

    boolean isDone() {
        return !process.isAlive();
    }

    @Override
    public OutputStream stdin() {
        return stdin;
    }

    @Override
    public InputStream stdout() {
        return process.getInputStream();
    }

    @Override
    public InputStream stderr() {
        return process.getErrorStream();
    }

    @Override
    public OptionalInt await(Duration limit) throws TransportException {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)
                    ? OptionalInt.of(process.exitValue())
                    : OptionalInt.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TransportFailure(Kind.LOST, Messages.text("LocalExec.interrupted"), "", e);
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        for (AutoCloseable stream : new AutoCloseable[] {stdin, process.getInputStream(), process.getErrorStream()}) {
            try {
                stream.close();
            } catch (Exception e) {
                // nothing more can be done
            }
        }
    }
}
