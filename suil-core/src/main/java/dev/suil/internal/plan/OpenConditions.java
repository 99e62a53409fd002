package dev.suil.internal.plan;

import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.resource.Backup;
import dev.suil.resource.Fact;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows a plan as it grows, to find the conditions that an earlier change can affect. They are asked when their turn
 * comes. A command can test anything, so any change can affect it.
 */
public final class OpenConditions {
    private final List<String> paths = new ArrayList<>();
    private final Set<ResourceId> notDue = new HashSet<>();
    private boolean anyChange;

    /** The resources that are in the plan only because their conditions may change. */
    public Set<ResourceId> notDue() {
        return Set.copyOf(notDue);
    }

    void planned(Resource resource, boolean due) {
        if (due) {
            anyChange = true;
            resource.footprint().claims().stream()
                    .filter(claim -> claim.backup() != Backup.NOTHING)
                    .forEach(claim -> paths.add(claim.name() + "/"));
        } else {
            notDue.add(resource.id());
        }
    }

    /**
     * The conditions of {@code resource} that may have another answer at its turn.
     *
     * @param due whether to give the answers that make it run, or those that do not
     * @param unforeseen whether an earlier operation can change any path
     */
    Map<Fact<?, ?>, Boolean> assuming(Resource resource, boolean due, boolean unforeseen) {
        Map<Fact<?, ?>, Boolean> answers = new HashMap<>();
        Forecastable.conditionsOf(resource).forEach((fact, answer) -> {
            if (unforeseen
                    || !notDue.isEmpty()
                    || (fact.key() instanceof CommandCheck.Exists exists ? touches(exists.path() + "/") : anyChange)) {
                answers.put(fact, answer == due);
            }
        });
        return answers;
    }

    private boolean touches(String path) {
        return paths.stream().anyMatch(other -> path.startsWith(other) || other.startsWith(path));
    }
}
