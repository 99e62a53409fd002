package dev.suil.internal.planning;

import dev.suil.Directory;
import dev.suil.internal.host.Declarer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the plan of a node must know of its run.
 *
 * @param prune whether the run asks for pruning, whatever the data says
 * @param anyFailed whether a node of the run could not be read, so that lookups may lack its values
 * @param commit gives the workspace's commit; empty for none
 * @param inHistory tells whether the history of the checkout has a commit
 */
public record PlanScope(
        Directory directory,
        Declarer declarer,
        boolean prune,
        boolean anyFailed,
        Supplier<String> commit,
        Predicate<String> inHistory) {}
