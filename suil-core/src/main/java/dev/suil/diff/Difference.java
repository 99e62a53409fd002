package dev.suil.diff;

import dev.suil.plan.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One thing that differs between two workspaces, in the same way on all of its {@link #nodes}. Secrets appear as digests.
 * Only suil implements this interface.
 */
public interface Difference {

    /** What happens to the declaration: {@code CREATE}, {@code CHANGE} or {@code REMOVE}, also for a new {@code absent}. */
    Step.Kind kind();

    /** The module that declares it; empty for what belongs to the node itself. */
    String module();

    /**
     * A resource such as {@code file /etc/motd}, {@code handler NAME} or {@code module NAME}; or the words node,
     * deployment, phases, OS layers or order of MODULE.
     */
    String subject();

    /** The fields that differ. */
    List<Step.Detail> details();

    /** The handlers that the change notifies. */
    List<String> handlers();

    /** Why it only may change; empty if the declaration certainly does. */
    Optional<String> doubt();

    /** Such as that someone's access ends. */
    Optional<String> risk();

    /**
     * The edited places behind it, such as {@code data/roles/web.yaml:4}. They can be in the files of other nodes. One that
     * only the old workspace has says so.
     */
    List<String> causes();

    /** Sorted by name. */
    List<String> nodes();

    /** What an apply does on a host that has the old workspace, with the access that begins and ends. */
    Step step();

    /** One of the {@code differences} of {@code suil diff --json}, in plain maps and lists. Jackson writes this. */
    Map<String, @Nullable Object> toJava();
}
