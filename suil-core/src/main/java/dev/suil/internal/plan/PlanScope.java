package dev.suil.internal.plan;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.state.ledger.OwnRecords;
import dev.suil.internal.state.ledger.Revisions;
import dev.suil.internal.workspace.EarlierFiles;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the plan of a node must know of its run.
 *
 * @param prune whether the run asks for pruning, whatever the data says
 * @param anyFailed whether a node of the run could not be read, so that lookups may lack its values
 * @param overruled tells by its name whether a leftover is to go even if a guard holds it back
 * @param waited tells by its name whether the removal of a leftover waits in the run's saved plan
 */
public record PlanScope(
        Directory directory,
        Declarer declarer,
        boolean prune,
        boolean anyFailed,
        Predicate<String> overruled,
        Predicate<String> waited,
        Revisions checkout,
        OwnRecords records,
        Search mistakes) {

    /** The likely mistakes in the input of one node. */
    public interface Mistakes {
        /**
         * Returns a mistake, with its place, that can hide something that {@code module} declared before. The node need
         * not have that module any more.
         *
         * @param earlier the files from which the host last got that object
         */
        Optional<String> hiding(String module, EarlierFiles earlier);
    }

    public interface Search {
        Mistakes of(Directory directory, Declarer declarer, Node node);
    }
}
