package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.Rendered;
import dev.suil.internal.plan.ContentDiff;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.resource.DeclaredResource;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;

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

    /** Compares the rules of the items that certainly change, or whose senders may. */
    static List<Difference> rules(List<Difference> differences, Rendered before, Rendered after) {
        return differences.stream()
                .filter(one -> one.subject().startsWith("firewall ")
                        && (one.doubt() == null
                                || (item(one.subject(), before).isPresent()
                                        && item(one.subject(), after).isPresent())))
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

    private static Optional<DeclaredResource> item(String subject, Rendered module) {
        return module.certain().stream()
                .filter(one -> one.resource().id().toString().equals(subject))
                .findFirst();
    }

    private static byte[] rules(String subject, Rendered module) {
        return item(subject, module).map(FirewallRules::shown).orElse("").getBytes(StandardCharsets.UTF_8);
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
