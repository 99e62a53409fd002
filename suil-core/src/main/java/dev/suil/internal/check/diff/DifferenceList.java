package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.Rendered;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.resource.DeclaredResource;
import java.util.AbstractList;
import java.util.List;

/**
 * The differences of two workspaces, together with how the rules of their firewall items change. A changed field alone does
 * not say which port opens to whom, and a released record can get no further component.
 */
public final class DifferenceList extends AbstractList<Difference> {

    /** The module of a difference that has only the rules of an item. No real module has this name. */
    private static final String RULES = "(rules)";

    private final List<Difference> fields;
    private final List<Difference> rules;

    DifferenceList(List<Difference> all) {
        this.fields = all.stream().filter(one -> !one.module().equals(RULES)).toList();
        this.rules = all.stream().filter(one -> one.module().equals(RULES)).toList();
    }

    /** For each firewall item that changes, a difference with the diff of its rules as {@code content}. */
    public static List<Difference> rules(List<Difference> differences) {
        return differences instanceof DifferenceList own ? own.rules : List.of();
    }

    /** Compares the rules of the items that certainly change. */
    static List<Difference> rules(List<Difference> differences, Rendered before, Rendered after) {
        return differences.stream()
                .filter(one -> one.subject().startsWith("firewall ") && one.doubt() == null)
                .map(Difference::subject)
                .distinct()
                .map(subject -> {
                    String diff = ContentDiff.whole(rules(subject, before), rules(subject, after));
                    List<Difference.Detail> details = List.of(new Difference.Detail("content", null, null, diff));
                    return new Difference(
                            Difference.Kind.CHANGED,
                            RULES,
                            subject,
                            details,
                            List.of(),
                            null,
                            null,
                            List.of(),
                            List.of());
                })
                .toList();
    }

    private static byte[] rules(String subject, Rendered module) {
        for (DeclaredResource one : module.certain()) {
            if (one.resource() instanceof FirewallRules item
                    && item.id().toString().equals(subject)
                    && item.rules() != null) {
                return item.rules().toArray();
            }
        }
        return new byte[0];
    }

    @Override
    public Difference get(int index) {
        return fields.get(index);
    }

    @Override
    public int size() {
        return fields.size();
    }
}
