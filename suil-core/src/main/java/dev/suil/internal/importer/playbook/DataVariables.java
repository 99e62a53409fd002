package dev.suil.internal.importer.playbook;

import dev.suil.internal.importer.playbook.Assignment.Level;
import dev.suil.internal.importer.playbook.DraftVariable.Kind;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Templates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Resolves a variable that the data can set: one of the inventory or a play, a parameter, or a default. */
record DataVariables(VariableResolver resolver, String name) {

    private static final PlayState.InInventory HIDDEN = new PlayState.InInventory(List.of(), List.of(), true);

    private TaskScope scope() {
        return resolver.scope();
    }

    private RoleInputs inputs() {
        return scope().use().inputs();
    }

    /** @param candidates the assignments of the name, the strongest first */
    DraftVariable resolve(List<Assignment> candidates) {
        Assignment given = candidates.stream()
                .limit(1)
                .filter(Assignment::isGiven)
                .findFirst()
                .orElse(null);
        Assignment fallback = candidates.stream()
                .filter(one -> !one.isGiven() && (one.level() == Level.DEFAULT || one.level() == Level.ROLE))
                .findFirst()
                .orElse(null);
        List<DraftVariable> references = new ArrayList<>();
        Map<String, Boolean> roots =
                given == null || inputs().inlinedValues.contains(name) ? null : roots(given, references);
        if (given != null && roots == null) {
            DraftVariable own = resolver.computed(name, given.value());
            if (!scope().use().ofRole()
                    || given.giver() == Assignment.Giver.DEPENDENT
                    || inputs().inlinedValues.contains(name)) {
                return own;
            }
            inputs().computed
                    .computeIfAbsent(name, any -> new LinkedHashMap<>())
                    .put(scope().use().play(), given);
        }
        PlayState.InInventory values = given == null ? scope().play().inInventory(name) : HIDDEN;
        if (!values.computed().isEmpty()) {
            inputs().inlinedDefaults.add(name); // a default in the data would hide the inventory's expression
        }
        boolean stored = fallback != null
                && fallback.level() == Level.DEFAULT
                && fallback.isPlain()
                && !inputs().inlinedDefaults.contains(name);
        boolean everywhere = values.everywhere() && (given == null || roots != null);
        DraftVariable found = ofInventory(values, stored ? null : fallback, stored || everywhere, references)
                .from(new DataInput(given, roots, fallback, stored));
        for (Map.Entry<String, Assignment> ofPlay :
                List.copyOf(inputs().computed.getOrDefault(name, Map.of()).entrySet())) {
            found = resolver.conditional(
                    resolver.computed(name, ofPlay.getValue().value()),
                    name + "_of_" + ofPlay.getKey().replaceAll("\\W", "_"),
                    List.of(ModuleUse.in(List.of(ofPlay.getKey()), true)),
                    found);
        }
        return found;
    }

    /**
     * For each variable that a given value refers to, whether it is in {@code vars}; null if the data cannot hold the value.
     *
     * @param references receives those variables
     */
    private @Nullable Map<String, Boolean> roots(Assignment given, List<DraftVariable> references) {
        Set<String> names = DataInput.inserted(given.value()).orElse(null);
        if (names == null
                || names.contains(name)
                || Assignment.isLocked(given.value())
                || ModuleScope.RESERVED.contains(name)) {
            return null;
        }
        Map<String, Boolean> roots = new HashMap<>();
        List<DraftVariable> reads = new ArrayList<>();
        for (String other : names) {
            DraftVariable read = Templates.supplies(other) ? null : resolver.resolve(other);
            DataInput input = read == null ? null : read.input();
            if (read == null || input == null || !read.isData() || read.kind() == Kind.MISSING) {
                return null;
            }
            Assignment ofPlay = input.given();
            boolean inVars = ofPlay == null
                    ? scope().play().inInventory(other).everywhere()
                    : scope().play().draft.shared.isShared(ofPlay);
            if (!inVars && ofPlay == null && !input.isStored()) {
                return null;
            }
            roots.put(other, inVars && !input.isStored());
            reads.addAll(read.withReads());
        }
        // A reference prints booleans and lists in another way, and has no methods.
        boolean same = DataInput.printed(given.value()).stream()
                .flatMap(text -> Samples.withoutConditions(text, reads, scope()).stream())
                .allMatch(one -> one instanceof String || one instanceof Number);
        references.addAll(same ? reads : List.of());
        return same ? roots : null;
    }

    /**
     * @param fallback the default, unless the data holds it
     * @param everywhere whether the data has a value on each host of the play
     */
    private DraftVariable ofInventory(
            PlayState.InInventory values,
            @Nullable Assignment fallback,
            boolean everywhere,
            List<DraftVariable> references) {
        List<ImportedHost> hosts = scope().play().hosts;
        if (Assignment.isLocked(values.plain())
                || (name.startsWith("vault_")
                        && !values.everywhere()
                        && hosts.stream().anyMatch(host -> !host.locked().isEmpty()))) {
            throw ProjectFiles.locked("'" + name + "'");
        }
        String differs = Messages.text("VariableResolver.differs", name);
        // A reference in the inventory sees only 'vars'.
        for (String other : scope().texts().names(values.plain())) {
            if (hosts.stream().anyMatch(host -> host.variables().containsKey(other)) && !other.startsWith("ansible_")) {
                GapException.throwIf(
                        scope().candidates(other).stream()
                                .limit(1)
                                .anyMatch(one -> one.level() != Level.DEFAULT
                                        && !scope().play().draft.shared.isShared(one)),
                        differs);
                references.addAll(
                        other.equals(name) ? List.of() : resolver.resolve(other).withReads());
            }
        }
        if (!values.computed().isEmpty()) {
            GapException.throwIf(values.computed().size() > 1 || !values.everywhere(), differs);
            return withReferences(
                    resolver.asDefault(resolver.computed(name, values.computed().get(0))), references);
        } else if (fallback != null) {
            try {
                DraftVariable own = resolver.asDefault(resolver.computed(name, fallback.value()));
                DraftVariable.complete(values.everywhere() ? own.reads() : List.of());
                return withReferences(own, references);
            } catch (GapException e) {
                GapException.throwIf(!values.everywhere(), e.reason());
            }
        }
        inputs().optional.addAll(everywhere ? List.of() : List.of(name));
        return new DraftVariable(name, inputs().optional.contains(name) ? Kind.OPTIONAL : Kind.DATA, "", references);
    }

    private static DraftVariable withReferences(DraftVariable own, List<DraftVariable> references) {
        List<DraftVariable> data =
                references.stream().filter(DraftVariable::isData).toList();
        return new DraftVariable(own.name(), own.kind(), own.value(), Plain.concat(data, own.reads()));
    }
}
