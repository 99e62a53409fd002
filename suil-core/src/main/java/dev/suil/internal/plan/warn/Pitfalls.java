package dev.suil.internal.plan.warn;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** Collects the warnings about a node's plan. It asks the host only about changes that may need one. */
public record Pitfalls<E extends Exception>(List<Desired> desired, Outlook<E> outlook) {

    private interface Search<E extends Exception> {
        List<String> run() throws E;
    }

    /** The changes that succeed, but do not have the effect that they suggest. */
    public List<String> misleading() throws E {
        List<String> warnings = new ArrayList<>();
        warnings.addAll(ifReadable(() -> SudoAliases.warnings(outlook)));
        warnings.addAll(ifReadable(() -> MatchBlocks.warnings(outlook)));
        warnings.addAll(ifReadable(() -> new HomeParents<>(outlook, desired).warnings()));
        desired.stream()
                .filter(Desired::touched)
                .flatMap(module -> module.resources().stream())
                .forEach(item -> warnings.addAll(ConditionVariables.warnings(item, outlook.before(0))));
        return warnings;
    }

    /** The changes that the host will probably refuse. */
    public List<String> failing() throws E {
        return ifReadable(() -> BusyUsers.warnings(outlook));
    }

    /** A question that only a warning has must not fail the node. */
    private List<String> ifReadable(Search<E> search) throws E {
        try {
            return search.run();
        } catch (FactException e) {
            return List.of();
        }
    }

    static String warning(Desired.Item item, String text) {
        return Messages.text("Pitfalls.warning", item.id(), text);
    }
}
