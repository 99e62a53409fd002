package dev.suil.ssh.internal.engine.apply;

import dev.suil.Node;
import dev.suil.internal.plan.show.SafeText;
import dev.suil.internal.workspace.Deployment;
import dev.suil.resource.Operation;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.shell.ApplyChannel;
import dev.suil.ssh.internal.shell.ApplyRefusedException;
import dev.suil.ssh.internal.shell.Outcome;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * The hosts that run the phases' {@code before} and {@code after} commands. Each host has one connection for the whole
 * run. Thread-safe.
 */
public final class CommandHosts implements AutoCloseable {

    /** How many bytes to keep from the end of a command's output. */
    private static final int OUTPUT = 16 * 1024;
    /** How many commands run on a host at once. By default, an SSH server allows ten sessions per connection. */
    private static final int AT_ONCE = 8;

    private final RunContext context;
    private final Map<String, Host> hosts = new ConcurrentHashMap<>();

    public CommandHosts(RunContext context) {
        this.context = context;
    }

    private record Host(Deployment deployment, NodeLink link, Semaphore free) {}

    /**
     * Runs {@code command} on {@code node} with the same privileges as an apply, and returns its outcome with secrets
     * redacted.
     *
     * @param started called when the host is ready to run the command; if an exception is thrown before that, nothing
     *     has run
     */
    Outcome run(Node node, String command, Runnable started) throws TransportException, ApplyRefusedException {
        Host host = hosts.computeIfAbsent(node.name(), name -> host(node));
        host.free().acquireUninterruptibly();
        try (ApplyChannel channel = open(host)) {
            started.run();
            Outcome outcome = channel.run(
                    Operation.of(command, "set +e\n" + command),
                    context.settings().timeout());
            SafeText safe = new SafeText(
                    List.of(host.link().revealer()), context.settings().sudoPassword());
            return new Outcome(
                    outcome.number(),
                    outcome.status(),
                    safe.ofOutput(outcome.output().strip()),
                    outcome.took());
        } finally {
            host.free().release();
        }
    }

    private static ApplyChannel open(Host host) throws TransportException, ApplyRefusedException {
        try {
            return connected(host);
        } catch (TransportException e) {
            if (Kind.of(e) != Kind.LOST) {
                throw e;
            }
            // The host may have restarted since the last command. Nothing has run yet.
            host.link().close();
            return connected(host);
        }
    }

    private static ApplyChannel connected(Host host) throws TransportException, ApplyRefusedException {
        synchronized (host) {
            host.link().open(host.deployment());
        }
        return ApplyChannel.unlocked(host.link().connection(), host.link().elevation(), OUTPUT);
    }

    private Host host(Node node) {
        return new Host(context.links().deployment(node), context.links().create(), new Semaphore(AT_ONCE));
    }

    @Override
    public void close() {
        hosts.values().forEach(host -> host.link().close());
    }
}
