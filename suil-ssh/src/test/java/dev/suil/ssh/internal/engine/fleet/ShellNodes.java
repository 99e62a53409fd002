package dev.suil.ssh.internal.engine.fleet;

import dev.suil.ssh.Connection;
import dev.suil.ssh.Connector;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.shell.ShellConnection;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Nodes that are local shells, each with its own state folder. Counts their connections and commands. */
final class ShellNodes implements Connector {

    final AtomicInteger connections = new AtomicInteger();
    final AtomicInteger execs = new AtomicInteger();
    final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    final Set<String> refusing = ConcurrentHashMap.newKeySet();
    private final Path folder;
    private volatile Connection newest = new ShellConnection("/bin/sh", "/bin/sh", Path.of("/"));

    ShellNodes(Path folder) {
        this.folder = folder;
    }

    void reset() {
        connections.set(0);
        execs.set(0);
    }

    /** Returns the node's state folder. */
    Path state(String node) {
        return folder.resolve(node);
    }

    /** Installs a program for one node. It takes precedence over a local program with the same name. */
    void program(String node, String name, String script) throws IOException {
        Path file = Files.createDirectories(programs(node)).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Path programs(String node) {
        return folder.resolve("programs").resolve(node);
    }

    /** Ends all commands on the most recent connection. */
    void cut() {
        newest.close();
    }

    @Override
    public Connection connect(String node, String host) throws TransportException {
        connections.incrementAndGet();
        if (unreachable.contains(node)) {
            throw new TransportFailure(Kind.UNREACHABLE, node + " does not answer", "see its power", null);
        }
        if (refusing.contains(node)) {
            throw new TransportFailure(Kind.AUTHENTICATION, node + " refuses every key", "", null);
        }
        String path = programs(node) + ":" + System.getenv("PATH");
        Connection own = new Counted(new ShellConnection("/bin/sh", "/bin/sh", state(node)).with("PATH", path));
        newest = own;
        return own;
    }

    private final class Counted implements Connection {
        private final Connection real;
        private final Set<Exec> running = ConcurrentHashMap.newKeySet();

        Counted(Connection real) {
            this.real = real;
        }

        @Override
        public String user() {
            return "root";
        }

        @Override
        public Exec exec(String command) throws TransportException {
            execs.incrementAndGet();
            Exec exec = real.exec(command);
            running.add(exec);
            return exec;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {
            running.forEach(Exec::close);
        }
    }
}
