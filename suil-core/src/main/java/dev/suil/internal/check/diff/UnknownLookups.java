package dev.suil.internal.check.diff;

import dev.suil.diff.Difference;
import dev.suil.internal.check.SavedFacts;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One module of a node in two revisions, whose configuration may lack the values of facts that are not saved.
 *
 * @param before null if the node did not have the module
 * @param after null if it no longer has it
 */
record UnknownLookups(String module, ModuleComparison.@Nullable Input before, ModuleComparison.@Nullable Input after) {

    boolean exist() {
        return waits(before) || waits(after);
    }

    private boolean waits(ModuleComparison.@Nullable Input input) {
        return input != null && ResolvedNode.of(input.node()).waitsForFacts(module);
    }

    /** Whether the module can be declared without the missing values. */
    boolean isComparable(SavedFacts saved) {
        return Stream.concat(Stream.ofNullable(before), Stream.ofNullable(after))
                .filter(this::waits)
                .allMatch(input -> input.code()
                        .render(input.configuration(), input.node(), saved)
                        .problems()
                        .isEmpty());
    }

    /** What may differ besides the resources that can be compared. */
    List<Difference> differences(boolean comparable) {
        List<Difference.Detail> details = ResourceFields.details(missing(before), missing(after));
        boolean same = details.isEmpty() && forms(before).equals(forms(after)) && (comparable || isSameInput());
        return same
                ? List.of()
                : List.of(new Difference(
                        Difference.Kind.CHANGED,
                        module,
                        "lookups",
                        details,
                        List.of(),
                        Messages.text("UnknownLookups.notSaved"),
                        null,
                        List.of(),
                        List.of()));
    }

    private boolean isSameInput() {
        return before != null
                && after != null
                && ValueEdit.isSame(before.configuration(), after.configuration())
                && Optional.ofNullable(before.code().loaded())
                        .map(LoadedModule::digest)
                        .equals(Optional.ofNullable(after.code().loaded()).map(LoadedModule::digest));
    }

    private Stream<NodeLookup> incomplete(ModuleComparison.@Nullable Input input) {
        return input == null
                ? Stream.empty()
                : ResolvedNode.of(input.node()).lookups(module).stream().filter(NodeLookup::isIncomplete);
    }

    private Map<String, Object> missing(ModuleComparison.@Nullable Input input) {
        Map<String, Object> missing = new TreeMap<>();
        incomplete(input)
                .forEach(lookup -> lookup.facts().stream()
                        .filter(SuppliedFact::isUnknown)
                        .forEach(fact -> missing.merge(
                                Messages.text("UnknownLookups.source", lookup.path(), fact.node()),
                                fact.path().toString(),
                                (first, next) -> first + ", " + next)));
        return missing;
    }

    /** What the lookups would make of the values. */
    private List<String> forms(ModuleComparison.@Nullable Input input) {
        return incomplete(input)
                .map(NodeLookup::marker)
                .map(marker -> marker.ip() + " " + marker.one() + " " + marker.format())
                .toList();
    }
}
