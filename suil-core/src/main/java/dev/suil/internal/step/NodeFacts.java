package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.suil.plan.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a node's plan, or of what became of it.
 *
 * @param risks those that belong to no step
 * @param noted the names of the leftovers that stay, and that an earlier apply has listed
 * @param group null in an event
 * @param failure null unless an operation has failed
 * @param messages the templates of the messages in its steps, by key. Only an event has them, for the saved plan
 * @param folders its copied folders; null for none. No JSON has them, so only the report of a running plan folds them
 */
public record NodeFacts(
        List<StepFacts> steps,
        List<String> risks,
        List<String> noted,
        @Nullable NodeGroup group,
        @Nullable Failed failure,
        @Nullable Map<String, String> messages,
        @JsonIgnore @Nullable List<FolderFacts> folders)
        implements NodeInfo {

    public static final NodeFacts NONE = of(List.of());

    /**
     * The first line of a failure, in parts.
     *
     * @param place the resource, with its title and where it is declared; null for a handler
     */
    public record Failed(String reason, @Nullable String place) {}

    public NodeFacts {
        steps = List.copyOf(steps);
        risks = List.copyOf(risks);
        noted = List.copyOf(noted);
    }

    public static NodeFacts of(List<StepFacts> steps) {
        return new NodeFacts(steps, List.of(), List.of(), null, null, null, null);
    }

    public List<FolderFacts> copiedFolders() {
        return folders == null ? List.of() : folders;
    }

    /** Adds the steps that an apply has found later. */
    public NodeFacts and(NodeFacts later) {
        return new NodeFacts(
                Stream.concat(steps.stream(), later.steps.stream()).toList(),
                risks,
                noted,
                group,
                failure,
                messages,
                folders);
    }

    /** As files have it. */
    public NodeFacts stored(@Nullable NodeGroup own) {
        return new NodeFacts(steps, risks, noted, own, failure, null, null);
    }

    public NodeFacts ended(List<StepFacts> outcomes, @Nullable Failed how) {
        return new NodeFacts(outcomes, risks, noted, group, how, null, null);
    }
}
