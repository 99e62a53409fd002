package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Follows a plan as it grows, to find the conditions that an earlier change can affect. They are asked when their turn
 * comes. A command can test anything, so any change can affect it.
 */
public final class OpenConditions {

    private final Set<ResourceId> notDue = new HashSet<>();
    private final List<Claim> changed = new ArrayList<>();
    private final Predicate<Desired.Item> known;
    private boolean anyChange;

    /** @param known whether the host has had an item with the same words in an earlier apply */
    public OpenConditions(Predicate<Desired.Item> known) {
        this.known = known;
    }

    /** The resources that are in the plan only because their conditions may change. */
    public Set<ResourceId> notDue() {
        return Set.copyOf(notDue);
    }

    void planned(Resource resource, boolean due) {
        if (due) {
            anyChange = true;
            resource.footprint().claims().stream()
                    .filter(claim -> claim.backup() != Backup.NOTHING)
                    .forEach(changed::add);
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
        return changed.stream()
                .map(claim -> claim.name() + "/")
                .anyMatch(other -> path.startsWith(other) || other.startsWith(path));
    }

    /**
     * Whether an item that is not due now needs a row, because an earlier change may well make it run. That is so if
     * the host has never had it, or if one of its conditions names an object that changes.
     */
    boolean mayRun(Desired.Item item) {
        Set<Fact<?, ?>> asked =
                Forecastable.conditionsOf(item.declared().resource()).keySet();
        return !asked.isEmpty()
                && (!known.test(item)
                        || asked.stream().anyMatch(fact -> changed.stream().anyMatch(claim -> names(fact, claim))));
    }

    private static boolean names(Fact<?, ?> condition, Claim claim) {
        if (condition.key() instanceof CommandCheck.Exists exists) {
            boolean withContent =
                    claim.kind().equals(Claim.ENTRIES) || claim.removal().equals(Removal.CLEARED);
            return exists.path().equals(claim.name())
                    || withContent && exists.path().startsWith(claim.name() + "/");
        }
        String name = claim.name().replaceFirst("\\.service$", "");
        return condition.key() instanceof CommandCheck.Succeeds test
                && test.command().words().stream()
                        .filter(word -> word.contains(name))
                        .anyMatch(word -> Pattern.compile("(?<![\\w/.-])" + Pattern.quote(name) + "(?![\\w-])")
                                .matcher(word)
                                .find());
    }
}
