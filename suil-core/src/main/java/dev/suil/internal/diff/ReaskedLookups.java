package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.FactFiles;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.step.ChangeRow;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.validate.SavedFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the lookups of a fact that its module now reads in another way, so that its value may change. Thread-safe. */
final class ReaskedLookups {
    private final Side before;
    private final Side after;
    private final Edits edits;
    /** By node and fact. */
    private final Map<List<String>, Optional<Reasked>> known = new ConcurrentHashMap<>();

    private record Reasked(List<ChangeRow> details, List<Edits.Edit> causes) {}

    ReaskedLookups(Side before, Side after, Edits edits) {
        this.before = before;
        this.after = after;
        this.edits = edits;
    }

    List<FoundDifference> of(Node node, String module) {
        return ResolvedNode.of(node).lookups(module).stream()
                .flatMap(lookup -> lookup.facts().stream())
                .filter(fact -> !fact.path().segments().get(0).equals(FactFiles.HOST))
                .flatMap(fact ->
                        known
                                .computeIfAbsent(
                                        List.of(fact.node(), fact.path().toString()), any -> compare(fact))
                                .stream())
                .findFirst()
                .map(one -> FoundDifference.plain(
                                FoundDifference.Kind.CHANGED,
                                module,
                                "module " + module,
                                one.details(),
                                Messages.text("ReaskedLookups.otherQuestion"))
                        .causedBy(one.causes()))
                .orElse(List.of());
    }

    private Optional<Reasked> compare(SuppliedFact fact) {
        String module = fact.path().segments().get(0);
        ModuleComparison.Input old = input(before, fact.node(), module);
        ModuleComparison.Input now = input(after, fact.node(), module);
        if (old == null || now == null) {
            return Optional.empty();
        }
        List<Edits.Edit> causes = new ArrayList<>(edits.ofCode(old.code(), now.code()));
        ValueEdit.between(KeyPath.of(module), old.configuration(), now.configuration())
                .forEach(value -> causes.addAll(edits.of(value, now.node())));
        List<ChangeRow> details =
                causes.isEmpty() ? List.of() : ResourceFields.details(question(old, fact), question(now, fact));
        return details.isEmpty() ? Optional.empty() : Optional.of(new Reasked(details, causes));
    }

    private static Map<String, Object> question(ModuleComparison.Input input, SuppliedFact fact) {
        String question = input.render(SavedFacts.NONE)
                .reads()
                .questions()
                .get(fact.path().segments().get(1));
        return question == null ? Map.of() : Map.of(fact.path().toString(), question);
    }

    private static ModuleComparison.@Nullable Input input(Side side, String name, String module) {
        return side.directory()
                .node(name)
                .or(() -> side.other(name))
                .map(node -> FleetComparison.inputs(side, node).get(module))
                .orElse(null);
    }
}
