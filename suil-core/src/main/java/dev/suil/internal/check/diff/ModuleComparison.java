package dev.suil.internal.check.diff;

import dev.suil.Node;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.diff.Difference;
import dev.suil.internal.check.SavedFacts;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares one module on one node. Nodes that give a module the same input share the work. Thread-safe. */
final class ModuleComparison {

    /** How many results are kept for other nodes. */
    private static final int KEPT = 256;

    private static final int SHOWN_VALUES = 20;

    private final Edits edits;
    private final Map<List<ModuleCode>, List<Edits.Edit>> code = new ConcurrentHashMap<>();
    private final Map<List<Object>, Outcome> outcomes = new ConcurrentHashMap<>();
    private final Map<List<Object>, Rendered> renderings = new ConcurrentHashMap<>();
    private final ProblemCollector problems;
    private final ProblemCollector oldProblems;

    /** A module with its input, in one of the workspaces. */
    record Input(ModuleCode code, Node node, Mapping configuration) {

        Rendered render(SavedFacts facts) {
            return Rendered.of(code, configuration, Side.context(node), facts);
        }

        /** Equal for inputs that give the same result. The text has the order of the keys. */
        List<Object> key(String module, SavedFacts facts) {
            return List.of(
                    code,
                    configuration,
                    configuration.toString(),
                    words(configuration).toList(),
                    code.readsNode() ? List.of(node.name(), node.role(), node.labels()) : "",
                    node.osValues(),
                    facts.named().getOrDefault(module, Map.of()),
                    code.readsHost() ? facts.host() : facts.host().getOrDefault("init", ""));
        }

        /** For each value, its truth if it is a word without quotes. */
        private static Stream<Optional<Boolean>> words(Value value) {
            if (value instanceof Mapping mapping) {
                return IntStream.range(0, mapping.entries().size())
                        .mapToObj(mapping.entries()::value)
                        .flatMap(Input::words);
            } else if (value instanceof Sequence list) {
                return list.items().stream().flatMap(Input::words);
            }
            return Stream.of(Optional.ofNullable(value instanceof Scalar word ? BareWords.truth(word.text()) : null));
        }
    }

    /** @param doubt why there can be more differences; null if there cannot */
    private record Outcome(
            List<Difference> differences, @Nullable String doubt, List<Problem> problems, List<Problem> oldProblems) {}

    ModuleComparison(Edits edits, ProblemCollector problems, ProblemCollector oldProblems) {
        this.edits = edits;
        this.problems = problems;
        this.oldProblems = oldProblems;
    }

    /**
     * @param before null if the node did not have the module
     * @param after null if it no longer has it
     * @param fleetChanged whether the data of any node differs
     */
    List<Difference> of(
            String module,
            @Nullable Input before,
            @Nullable Input after,
            Supplier<SavedFacts> facts,
            boolean osAssumed,
            BooleanSupplier fleetChanged) {
        Input any = Objects.requireNonNull(after == null ? before : after);
        List<ValueEdit> values = List.of();
        List<Edits.Edit> causes = new ArrayList<>();
        boolean inputDiffers = true;
        boolean onlySecrets = false;
        if (before == null || after == null) {
            causes.addAll(edits.ofNode(any.node()));
        } else {
            values = ValueEdit.between(KeyPath.of(module), before.configuration(), after.configuration());
            causes.addAll(code.computeIfAbsent(
                    List.of(before.code(), after.code()), both -> edits.ofCode(both.get(0), both.get(1))));
            if (before.code().edition() != after.code().edition()) {
                causes.addAll(edits.ofEdition());
            }
            boolean moved = !before.node().role().equals(after.node().role())
                    || !before.node().labels().equals(after.node().labels());
            if (moved && after.code().readsNode()) {
                causes.addAll(edits.ofNode(any.node()));
            }
            onlySecrets = causes.isEmpty()
                    && !moved
                    && !values.isEmpty()
                    && values.stream().allMatch(ValueEdit::isOfSecrets);
            inputDiffers = !causes.isEmpty()
                    || !values.isEmpty()
                    || moved && after.code().readsNode()
                    || after.code().isBuilt() && fleetChanged.getAsBoolean();
            values.forEach(value -> causes.addAll(edits.of(value, any.node())));
            // Compiled code, also the type of another module, can differ without a sign in this folder.
            if (!inputDiffers && !after.code().isCompiled()) {
                return List.of();
            }
        }
        if (after != null && after.code().broken()) {
            return List.of();
        }
        Outcome outcome = before != null && before.code().broken()
                ? new Outcome(List.of(), Messages.text("ModuleComparison.wasBroken"), List.of(), List.of())
                : outcome(module, before, after, facts.get());
        report(outcome.problems(), any.node(), problems);
        report(outcome.oldProblems(), any.node(), oldProblems);
        List<Difference> found = new ArrayList<>(outcome.differences());
        String secret = Messages.text("ModuleComparison.secret");
        if (onlySecrets) {
            found.replaceAll(one -> DifferenceCopies.doubted(one, secret));
        }
        String doubt = outcome.doubt() != null
                ? outcome.doubt()
                : any.code().isBuilt()
                        ? Messages.text("ModuleComparison.built")
                        : osAssumed && any.code().readsOs()
                                ? Messages.text("Side.osUnknown")
                                : found.isEmpty()
                                                && any.code().loaded() != null
                                                && values.stream().anyMatch(ValueEdit::isOfSecrets)
                                        ? secret
                                        : null;
        if (doubt != null && inputDiffers && outcome.problems().isEmpty()) {
            // If only the OS is in doubt, the resources already show what the values do.
            List<Difference.Detail> shown =
                    outcome.doubt() == null && !found.isEmpty() && !any.code().isBuilt()
                            ? List.of()
                            : values.stream()
                                    .flatMap(ValueEdit::details)
                                    .limit(SHOWN_VALUES)
                                    .toList();
            found.add(new Difference(
                    before == null
                            ? Difference.Kind.ADDED
                            : after == null ? Difference.Kind.REMOVED : Difference.Kind.CHANGED,
                    module,
                    "module " + module,
                    shown,
                    List.of(),
                    doubt,
                    null,
                    List.of(),
                    List.of()));
        }
        return DifferenceCopies.caused(found, causes);
    }

    private static void report(List<Problem> found, Node node, ProblemCollector to) {
        synchronized (to) {
            to.addAll(
                    found.stream().map(problem -> problem.withNode(node.name())).toList());
        }
    }

    /** What a module declares, for a removal that needs to know the whole node. */
    Rendered rendered(String module, Input input, SavedFacts facts) {
        return kept(renderings, input.key(module, facts), () -> input.render(facts));
    }

    private static <T> T kept(Map<List<Object>, T> known, List<Object> key, Supplier<T> compute) {
        T value = known.get(key);
        if (value == null) {
            value = compute.get();
            if (known.size() >= KEPT) {
                known.clear();
            }
            known.put(key, value);
        }
        return value;
    }

    private Outcome outcome(String module, @Nullable Input before, @Nullable Input after, SavedFacts facts) {
        NodeContext context = Side.context(
                Objects.requireNonNull(after == null ? before : after).node());
        List<Object> key =
                List.of(before == null ? "" : before.key(module, facts), after == null ? "" : after.key(module, facts));
        return kept(
                outcomes,
                key,
                () -> compare(
                        new ResourceComparison(module, context),
                        before == null ? Rendered.NOTHING : before.render(facts),
                        after == null ? Rendered.NOTHING : after.render(facts),
                        before != null && after != null));
    }

    private static Outcome compare(ResourceComparison resources, Rendered before, Rendered after, boolean both) {
        String doubt = !before.problems().isEmpty()
                ? Messages.text("ModuleComparison.wasBroken")
                : after.unknown() != null
                        ? after.unknown()
                        : before.unknown() != null
                                ? before.unknown()
                                : both && !before.asks().equals(after.asks())
                                        ? Messages.text("ModuleComparison.otherQuestions")
                                        : null;
        if (before.outcomes().isEmpty() || after.outcomes().isEmpty()) {
            return new Outcome(List.of(), doubt, after.problems(), before.problems());
        }
        List<Difference> first = resources.of(before.outcome(0), after.outcome(0));
        if (doubt == null || before.outcomes().size() + after.outcomes().size() == 2) {
            return new Outcome(first, doubt, after.problems(), before.problems());
        }
        List<Difference> second = resources.of(before.outcome(1), after.outcome(1));
        Set<Difference> certain = new HashSet<>(first);
        certain.retainAll(new HashSet<>(second));
        // The values of a made-up host are not shown.
        List<Difference> found = Stream.concat(first.stream(), second.stream())
                .map(one -> certain.contains(one)
                        ? one
                        : DifferenceCopies.doubted(DifferenceCopies.withDetails(one, withoutValues(one)), doubt))
                .distinct()
                .toList();
        return new Outcome(found, doubt, after.problems(), before.problems());
    }

    /** A removal without details has left the data, so one that is declared as absent keeps that detail. */
    private static List<Difference.Detail> withoutValues(Difference one) {
        return one.kind() == Difference.Kind.REMOVED && !one.details().isEmpty()
                ? List.of(new Difference.Detail("state", null, "absent", null))
                : List.of();
    }
}
