package dev.suil.internal.plan.node;

import dev.suil.Directory;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.state.prune.Revisions;
import java.util.function.Predicate;

/**
 * What the plan of a node must know of its run.
 *
 * @param prune whether the run asks for pruning, whatever the data says
 * @param anyFailed whether a node of the run could not be read, so that lookups may lack its values
 * @param overruled tells by its name whether a leftover is to go in spite of any doubt
 * @param reviewed tells by its resource whether the run's saved plan has a step
 * @param waited tells by its name whether the removal of a leftover waits in the run's saved plan
 */
public record PlanScope(
        Directory directory,
        Declarer declarer,
        boolean prune,
        boolean anyFailed,
        Predicate<String> overruled,
        Predicate<String> reviewed,
        Predicate<String> waited,
        Revisions checkout) {}
