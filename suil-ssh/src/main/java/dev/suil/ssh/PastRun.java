package dev.suil.ssh;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A recorded run. The shards of one run count as one run. Only suil implements this interface, and later versions may add
 * methods.
 */
public interface PastRun extends Supplier<Map<String, Object>> {

    /** The name of its folder; for a sharded run, the name of the newest folder. */
    String name();

    /** Its folder, or the folders of its shards, newest first. */
    List<Path> folders();

    /** Who ran it, and on which machine. */
    String by();

    Instant started();

    /** Empty while the run is in progress, or if it was killed. */
    Optional<Instant> ended();

    boolean interrupted();

    /** The Git commit of the workspace; empty if it has none, or if no host was written to. */
    Optional<String> commit();

    /** As given to {@link RunSettings#withApproval}, like {@link #reason}. */
    Optional<String> approver();

    Optional<String> reason();

    /** The result of each node, in run order; {@code NOT_REACHED} until the node finishes. */
    Map<String, RunEvent.NodeResult> results();

    /** The nodes that did not succeed. */
    List<String> failed();

    /** What {@link dev.suil.Run#failedOf} repeats: the recorded selection, with {@code name} and {@code failed}. */
    @Override
    Map<String, Object> get();

    /** The record of a node, with its steps and operations; empty if the run did not reach the node. */
    Optional<NodeRecord> node(String node);

    /** The public configuration of a node in this run, as YAML. */
    Optional<String> config(String node);

    /** One of the {@code runs} of {@code suil runs --json}, in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();
}
