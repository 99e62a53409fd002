package dev.suil.internal.plan.warn;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.database.OwnerChange;
import dev.suil.internal.types.database.PostgresqlDatabaseType;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the warnings about a node's plan. It asks the host only about changes that may need one. */
public record Pitfalls<E extends Exception>(List<Desired> desired, Outlook<E> outlook) {

    private interface Search<E extends Exception> {
        List<String> run() throws E;
    }

    /** The changes that succeed, but do not have the effect that they suggest. */
    public List<String> misleading() throws E {
        List<String> warnings = new ArrayList<>(ifReadable(this::ofOwners));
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

    private List<String> ofOwners() throws E {
        Map<OwnerChange, Desired.Item> owners = new LinkedHashMap<>();
        for (DueChange change : outlook.changes()) {
            if (change.resource() instanceof PostgresqlDatabaseType database) {
                OwnerChange.of(database, outlook.before(0)).ifPresent(one -> owners.put(one, change.item()));
            }
        }
        Facts now = outlook.now(owners.keySet().stream().map(OwnerChange::fact).toList());
        List<String> warnings = new ArrayList<>();
        owners.forEach((one, item) -> one.warning(now.get(one.fact()), outlook.atTheEnd())
                .ifPresent(text -> warnings.add(warning(item, text))));
        return warnings;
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
