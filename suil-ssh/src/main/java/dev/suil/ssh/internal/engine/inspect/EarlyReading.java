package dev.suil.ssh.internal.engine.inspect;

import dev.suil.Node;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.Remarks;
import dev.suil.internal.state.stored.Probe;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.engine.FactReader;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.NodeLink;
import dev.suil.ssh.internal.engine.NodeStart;
import dev.suil.ssh.internal.engine.RunContext;
import dev.suil.ssh.internal.transport.Threads;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to a node and reads it before its turn, on a thread of its own. It reports nothing, writes nothing and
 * decrypts no data. After a failure, the node is read again at its turn.
 */
public final class EarlyReading {

    private static final Duration FRESH = Duration.ofSeconds(30);

    private final RunContext context;
    private final Node node;
    private final NodeLink link;
    private final FactReader reader;
    private final ExpectedFacts expected;
    private final CompletableFuture<FactReader.Prefetch> prefetch;
    private final LongSupplier clock;
    private final long began;
    private final CompletableFuture<Boolean> loggedIn = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Set<String> written = ConcurrentHashMap.newKeySet();
    private volatile boolean changedSince;
    private volatile boolean cancelled;
    private volatile @Nullable Probe probe;
    private volatile @Nullable TransportException rejection;
    private volatile @Nullable String unreachable;

    private EarlyReading(RunContext context, Node node, NodeStart prepared, LongSupplier clock) {
        @Nullable NodeLink open = prepared.link();
        this.context = context;
        this.node = node;
        this.link = open != null ? open : context.links().create();
        this.reader = new FactReader(link, context.settings().timeout());
        this.expected = new ExpectedFacts(context, prepared);
        this.prefetch = expected.prefetch(node);
        this.clock = clock;
        this.began = clock.getAsLong();
    }

    /** @param clock returns nanoseconds, as {@link System#nanoTime} does */
    public static EarlyReading start(RunContext context, Node node, NodeStart prepared, LongSupplier clock) {
        EarlyReading reading = new EarlyReading(context, node, prepared, clock);
        Threads.daemon("suil-ahead", reading::run);
        return reading;
    }

    private void run() {
        link.setEarly(true);
        try {
            link.open(context.links().deployment(node));
            loggedIn.complete(true);
            FactReader.Prefetch sections = prefetch.join();
            if (!cancelled) {
                Probe read = reader.probe(sections);
                probe = read.os().equals(node.os().orElse(null)) && isHealthy(read) ? read : null;
            }
        } catch (TransportException e) {
            unreachable = Kind.of(e) == Kind.UNREACHABLE ? e.getMessage() : null;
            rejection = link.hasRejectedPassword() ? e : null;
            link.close();
        } catch (NodeFailure | RuntimeException | Error e) {
            // If it happens again at the node's turn, it is reported there.
        } finally {
            link.setEarly(false);
            if (cancelled) {
                link.close();
            }
            loggedIn.complete(false);
            ended.complete(true);
        }
    }

    /** Reads what the saved facts did not predict, as in a fresh clone. Returns whether all assertions hold. */
    private boolean isHealthy(Probe read) throws NodeFailure, TransportException {
        Declarer declarer = expected.declarer();
        NodeContext host = read.context(node);
        List<Desired> desired = declarer.declare(
                node,
                host.with(reader.facts(declarer.probes(node, host))),
                null,
                context.settings().force());
        Facts facts = reader.facts(expected.asked(desired));
        return Remarks.verdicts(desired, facts).stream()
                .allMatch(verdict -> verdict.obstacles().isEmpty());
    }

    public NodeLink link() {
        return link;
    }

    CompletableFuture<FactReader.Prefetch> prefetch() {
        return prefetch;
    }

    /** Notes that another node has changed, which can affect this one in any way. */
    public void outdate() {
        changedSince = true;
    }

    /** Notes that the state on a machine was written. Several nodes can be one machine. */
    public void outdate(String hostname) {
        written.add(hostname);
    }

    /** Why the host could not be reached; empty if it could. Unless it {@code waits}, a login under way counts as good. */
    public Optional<String> unreachable(boolean waits) {
        return (waits ? loggedIn.join() : loggedIn.getNow(true)) ? Optional.empty() : Optional.ofNullable(unreachable);
    }

    /** Waits for the login, and returns whether it has worked. */
    boolean awaitLogin() throws TransportException {
        if (loggedIn.join()) {
            return true;
        }
        awaitEnd();
        return false;
    }

    /** @throws TransportException if the host has rejected the password. A second try could lock the account */
    private void awaitEnd() throws TransportException {
        ended.join();
        @Nullable TransportException rejected = rejection;
        if (rejected != null) {
            throw rejected;
        }
    }

    /** Waits for the reading. If it still holds, passes its facts to {@code turn} and returns its probe; otherwise null. */
    @Nullable
    Probe take(FactReader turn) throws TransportException {
        awaitEnd();
        @Nullable Probe read = probe;
        boolean old = changedSince || clock.getAsLong() - began > FRESH.toNanos();
        if (old || read == null || written.contains(read.hostname()) || !link.isOpen()) {
            return null;
        }
        turn.adopt(reader);
        return read;
    }

    /** Closes the connection. A login that is under way is closed as soon as it ends. */
    public void cancel() {
        cancelled = true;
        link.close();
    }
}
