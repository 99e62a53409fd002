package dev.suil.internal.importer.playbook;

import dev.suil.internal.importer.playbook.Assignment.Level;
import dev.suil.internal.importer.playbook.DraftVariable.Kind;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Templates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds what each name means to one task, by Ansible's precedence, and how a module says that.
 *
 * @param open the names that are being resolved
 */
record VariableResolver(TaskScope scope, List<String> open) {

    private static final Pattern FACT = Pattern.compile("(?<![\\w.])facts\\.\\w+");

    /** A second fact for hosts that lack the first. */
    private static final Pattern SPARE_DEFAULT =
            Pattern.compile("\\b(ansible_\\w+)\\s*\\|\\s*default\\(ansible_\\w+\\)");

    /** @param own a name to leave out */
    List<DraftVariable> reads(Object value, String own) {
        Set<DraftVariable> all = new LinkedHashSet<>();
        Plain.strings(value)
                .flatMap(text -> FACT.matcher(text).results())
                .filter(use -> !scope.candidates(use.group()).isEmpty())
                .forEach(use -> all.addAll(resolve(use.group()).withReads()));
        Set<String> skipped = new HashSet<>(List.of(own, all.isEmpty() ? own : ModuleScope.FACTS));
        scope.texts().strings(value).forEach(text -> all.addAll(reads(text, skipped)));
        return List.copyOf(all);
    }

    List<DraftVariable> reads(CompiledTexts.Parsed text, Set<String> skipped) {
        text.unsupplied().forEach((name, reason) -> GapException.throwIf(!isSet(name), reason));
        return text.names().stream()
                .filter(name -> !skipped.contains(name) && (!Templates.supplies(name) || isSet(name)))
                .flatMap(name -> resolve(name).withReads().stream())
                .distinct()
                .toList();
    }

    private boolean isSet(String name) {
        return !scope.candidates(name).isEmpty()
                || scope.play().hosts.stream().anyMatch(host -> host.variables().containsKey(name));
    }

    DraftVariable resolve(String name) {
        GapException.throwIf(open.contains(name) || open.size() > 50, Messages.text("VariableResolver.cycle", name));
        List<Assignment> candidates = scope.candidates(name);
        DraftVariable found;
        try {
            found = new VariableResolver(scope, Plain.concat(open, List.of(name))).resolve(name, candidates);
        } catch (GapException e) {
            // The user can define a variable, but not the result of a task or the entry of a loop.
            GapException.throwIf(
                    scope.registered(name).isPresent()
                            || candidates.stream().anyMatch(one -> one.level() == Level.BUILT_IN),
                    e.reason());
            found = new DraftVariable(name, Kind.MISSING, e.reason(), List.of());
        }
        GapException.throwIf(
                found.kind() != Kind.ENTRY
                        && (name.matches("omit|vars")
                                || (ModuleScope.RESERVED.contains(name)
                                        && (found.kind() != Kind.DATA
                                                || scope.clauses().stream().anyMatch(Clause::isLoop)))),
                Messages.text("VariableResolver.reserved", name));
        return found;
    }

    private DraftVariable resolve(String name, List<Assignment> candidates) {
        Assignment first = candidates.isEmpty() ? null : candidates.get(0);
        scope.play().draft.shared.read(name, first, scope.play().names);
        GapException.throwIf(
                scope.play().draft.mergesMappings
                        && candidates.stream()
                                                .map(Assignment::value)
                                                .filter(Map.class::isInstance)
                                                .distinct()
                                                .count()
                                        + (scope.play().hosts.stream()
                                                        .anyMatch(host ->
                                                                host.variables().containsKey(name))
                                                ? 1
                                                : 0)
                                > 1,
                Messages.text("VariableResolver.merged", name));
        scope.use().seen().addAll(first == null ? List.of() : List.of(first));
        if (first == null || first.level() == Level.DEFAULT || first.isGiven()) {
            return new DataVariables(this, name).resolve(candidates);
        } else if (first.value() instanceof DraftVariable finished) {
            return finished;
        }
        TaskScope then = first.scope();
        // set_fact evaluates its value at once. Ansible evaluates all other variables where they are used.
        boolean early = then != null && first.level() == Level.FACT;
        VariableResolver resolver =
                then != null && early ? new VariableResolver(then.in(scope.use()), List.of()) : this;
        DraftVariable own = resolver.computed(name, first.value());
        List<Clause> conditions = then == null
                ? List.of()
                : then.clauses().stream()
                        .filter(one -> !scope.clauses().contains(one))
                        .toList();
        if (scope.texts().names(own.value()).contains(name)) {
            own = after(resolver.resolve(name), own);
        }
        if (conditions.isEmpty()) {
            return own;
        }
        GapException.throwIf(
                conditions.stream().anyMatch(one -> one.isLoop() || one.equals(Clause.NEVER)),
                Messages.text("VariableResolver.inLoop", name));
        DraftVariable before = resolve(name, candidates.subList(1, candidates.size()));
        String condition = Clause.all(conditions);
        if (before.isData() && condition.matches(Pattern.quote(name) + " is (not |un)defined")) {
            return asDefault(own).from(before.input());
        }
        return conditional(own, name + "_" + candidates.size(), conditions, before);
    }

    /** A variable that is {@code own} if the conditions hold, and otherwise {@code before}. */
    DraftVariable conditional(DraftVariable own, String helper, List<Clause> conditions, DraftVariable before) {
        String name = own.name();
        List<DraftVariable> reads = new ArrayList<>(Clause.reads(conditions));
        reads.removeIf(one -> one.name().equals(name));
        DraftVariable condition = after(
                before, new DraftVariable(name, Kind.COMPUTED, Expressions.printed(Clause.all(conditions)), reads));
        List<DraftVariable> all = new ArrayList<>(condition.reads());
        String value = Expressions.operand(inline(own, helper, all));
        String otherwise = before.isData() ? name : Expressions.operand(Expressions.of(before.value()));
        return variable(
                        name,
                        Expressions.printed(value + " if " + Expressions.of(condition.value()) + " else " + otherwise),
                        all)
                .from(before.input());
    }

    private DraftVariable variable(String name, Object value, List<DraftVariable> reads) {
        GapException.throwIf(value.toString().length() > 1 << 16, Messages.text("VariableResolver.tooLong", name));
        scope.texts().names(value); // an expression that does not compile is a gap of the task that needs it
        return new DraftVariable(
                name, Kind.COMPUTED, value, reads.stream().distinct().toList());
    }

    /** Puts the earlier value of a variable into the value that replaces it. */
    private DraftVariable after(DraftVariable before, DraftVariable now) {
        DraftVariable.complete(List.of(before));
        Object value = before.isData()
                ? now.value()
                : Expressions.replace(
                        now.value(), Pattern.quote(now.name()), () -> Expressions.atom(Expressions.of(before.value())));
        return variable(now.name(), value, Plain.concat(before.reads(), now.reads()))
                .from(before.input());
    }

    DraftVariable computed(String name, Object value) {
        if (value instanceof GapException gap) {
            throw gap;
        } else if (Assignment.isLocked(value)) {
            throw ProjectFiles.locked("'" + name + "'");
        }
        GapException.throwIf(value instanceof Registered, Messages.text("VariableResolver.registered", name));
        Object written = Plain.mapStrings(
                Registered.asFacts(value, scope),
                text -> SPARE_DEFAULT.matcher(text).replaceAll(use -> Templates.supplies(use.group(1)) ? "$1" : "$0"));
        if (!Samples.withOldTypes(written).equals(written)) {
            scope.play().draft.calculated.addAll(List.of(name, name + "_default"));
        }
        return variable(name, written, reads(written, name));
    }

    /** An expression for a value. A long one becomes the variable {@code helper}. Adds what it needs to {@code reads}. */
    private String inline(DraftVariable variable, String helper, List<DraftVariable> reads) {
        reads.addAll(variable.reads());
        if (Expressions.isSimple(variable.value())) {
            return Expressions.of(variable.value());
        }
        reads.add(variable(helper, variable.value(), variable.reads()));
        return helper;
    }

    /** Lets the data override a value. {@code default} would evaluate that value in any case. */
    DraftVariable asDefault(DraftVariable own) {
        List<DraftVariable> reads = new ArrayList<>();
        String name = own.name();
        String value = inline(own, name + "_default", reads);
        return variable(
                name,
                Expressions.printed(
                        DraftVariable.any(reads, Kind.OPTIONAL)
                                ? name + " if " + name + " is defined else " + value
                                : name + " | default(" + value + ")"),
                reads);
    }
}
