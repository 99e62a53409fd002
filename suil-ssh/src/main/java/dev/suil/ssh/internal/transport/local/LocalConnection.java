package dev.suil.ssh.internal.transport.local;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs commands with this machine's {@code /bin/sh}. */
final class LocalConnection implements Connection {

    private final Set<LocalExec> running = ConcurrentHashMap.newKeySet();
    private final ChildEnvironment children;
    private volatile boolean open = true;

    LocalConnection(ChildEnvironment children) {
        this.children = children;
    }

    @Override
    public String user() {
        return System.getProperty("user.name");
    }

    @Override
    public Exec exec(String command) throws TransportException {
        if (!open) {
            throw new TransportFailure(Kind.LOST, Messages.text("LocalConnection.connectionClosed"), "");
        }
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command);
        children.clean(builder.environment());
        try {
            LocalExec exec = new LocalExec(builder.start());
            running.removeIf(LocalExec::isDone);
            running.add(exec);
            return exec;
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.UNREACHABLE, Messages.text("LocalConnection.cannotStartBinSh", e.getMessage()), "", e);
        }
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() {
        open = false;
        running.forEach(LocalExec::close);
    }
}
