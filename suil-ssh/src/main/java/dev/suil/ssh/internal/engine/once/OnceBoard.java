package dev.suil.ssh.internal.engine.once;

import dev.suil.Node;
import dev.suil.internal.state.memory.StepItem;
import dev.suil.ssh.internal.engine.NodeFailure;
import dev.suil.ssh.internal.engine.RunContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which node runs each {@code once} item of a run, and lets the others wait for it. A node waits only for
 * nodes that have started before it, or that run the item. Thread-safe.
 */
public final class OnceBoard {

    private final OncePeers peers;
    private final boolean shard;
    private final Map<String, NodeSteps> nodes = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Boolean>> decided = new ConcurrentHashMap<>();
    private final List<Job> jobs = new ArrayList<>();

    /**
     * An item that is done, or that a node is going to run.
     *
     * @param runner that node; empty if the item was done before
     * @param succeeded completes when the result is known
     */
    record Job(StepItem item, String runner, CompletableFuture<Boolean> succeeded) {}

    /** @param shard whether other processes apply other nodes of the same run */
    public OnceBoard(RoleHosts hosts, boolean shard) {
        this.peers = new OncePeers(hosts);
        this.shard = shard;
    }

    public NodeSteps of(String node) {
        return nodes.computeIfAbsent(node, name -> new NodeSteps(this));
    }

    /** Call this for every node that has its turn, however it ends. What it has not done by now has failed. */
    public void ended(String node) {
        nodes.remove(node);
        synchronized (this) {
            jobs.stream()
                    .filter(job -> job.runner().equals(node))
                    .forEach(job -> job.succeeded().complete(false));
        }
        decided(node).complete(true);
    }

    /** Completes when the jobs of the node are on the board. */
    CompletableFuture<Boolean> decided(String node) {
        return decided.computeIfAbsent(node, name -> new CompletableFuture<>());
    }

    /** Notes that a host has recorded {@code item} as done. */
    synchronized Job done(StepItem item) {
        Job job = find(item).filter(known -> known.succeeded().getNow(false)).orElse(null);
        if (job == null) {
            job = new Job(item, "", CompletableFuture.completedFuture(true));
            jobs.add(0, job);
        }
        return job;
    }

    /** The job of an item of which its own host ran some version. That host keeps it in force, whatever the others know. */
    Job claim(StepItem item) {
        Job own = new Job(item, item.node(), new CompletableFuture<>());
        add(own);
        return own;
    }

    /**
     * The job of an item that its own host has not recorded as done.
     *
     * @param carried whether its host knows that another one ran some version of it
     * @throws NodeFailure if suil cannot know if it is done, or its node is not applied
     */
    Job job(RunContext context, StepItem item, boolean carried) throws NodeFailure {
        for (Node earlier : context.directory().nodes()) {
            if (earlier.name().equals(item.node()) || find(item).isPresent()) {
                break;
            } else if (item.isPeer(earlier)) {
                decided(earlier.name()).join();
            }
        }
        Optional<Job> known = find(item);
        if (known.isPresent()) {
            return known.get();
        }
        Optional<Node> first = peers.runner(context, item, carried);
        if (first.isEmpty()) {
            return done(item);
        }
        String runner = first.get().name();
        if (runner.equals(item.node())) {
            return add(new Job(item, runner, new CompletableFuture<>()));
        }
        boolean inRun = context.directory().node(runner).isPresent();
        if (!context.applies() && !inRun && shard) {
            return add(new Job(item, runner, CompletableFuture.completedFuture(true)));
        } else if (!inRun && context.applies() && peers.await(context, item, first.get(), shard)) {
            return done(item);
        }
        return add(new Job(item, runner, CompletableFuture.completedFuture(false)));
    }

    private synchronized Job add(Job job) {
        Optional<Job> known = find(job.item());
        if (known.isEmpty()) {
            jobs.add(job);
        }
        return known.orElse(job);
    }

    private synchronized Optional<Job> find(StepItem item) {
        return jobs.stream().filter(job -> item.isSame(job.item())).findFirst();
    }
}
