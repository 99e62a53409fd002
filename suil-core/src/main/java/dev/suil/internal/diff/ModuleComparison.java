package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.types.source.SharedFolders;
import dev.suil.internal.validate.NodeReads;
import dev.suil.internal.validate.Rendered;
import dev.suil.internal.validate.SavedFacts;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares one module on one node. Nodes share the work if all that it read is equal. Thread-safe. */
final class ModuleComparison {
    /** How many results are kept for other nodes. */
    private static final int KEPT = 64;

    private final Edits edits;
    private final UnseenInput unseen;
    private final UncomparedFolders uncompared;

    private final Map<List<Object>, Shared<Outcome>> outcomes = new ConcurrentHashMap<>();
    private final Map<List<Object>, Shared<ModuleItems>> renderings = new ConcurrentHashMap<>();
    private final Set<Integer> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, List<Problem>> problems = new ConcurrentSkipListMap<>();
    private final Map<String, List<Problem>> oldProblems = new ConcurrentSkipListMap<>();
    private final Lazy<List<Edits.Edit>> elsewhere = new Lazy<>(this::findElsewhere);

    /** A module with its input, in one of the workspaces. */
    record Input(ModuleCode code, Node node, Mapping configuration) {
        Rendered render(SavedFacts facts) {
            return code.render(configuration, node, facts);
        }

        /** All that every declaration reads. The text has the order of the keys. */
        List<Object> key() {
            return List.of(
                    code,
                    configuration,
                    configuration.toString(),
                    words(configuration).toList(),
                    node.osValues());
        }

        /** For each value, whether it is a word without quotes. */
        private static Stream<Boolean> words(Value value) {
            return Contents.leaves(value).map(leaf -> leaf instanceof Scalar scalar && scalar.word());
        }
    }

    /** The last result for a key, with what it read of its node. */
    private record Shared<T>(T result, NodeReads reads, String values) {}

    /** @param doubt why there can be more differences; null if there cannot */
    private record Outcome(
            List<FoundDifference> differences, @Nullable String doubt, ComparedModule module) {
        Rendered before() {
            return module.before();
        }

        Rendered after() {
            return module.after();
        }

        boolean reads(String variable) {
            return before().reads(variable) || after().reads(variable);
        }

        /** Whether an unknown may have been computed from {@code value}. Any other use of it shows in the resources. */
        boolean mayDependOn(ValueEdit value) {
            return Stream.of(before().reads(), after().reads())
                    .filter(RecordedReads::metUnknown)
                    .flatMap(reads -> reads.all().stream())
                    .anyMatch(read ->
                            value.reads().stream().anyMatch(path -> path.startsWith(read) || read.startsWith(path)));
        }
    }

    /** The differences of one module on one node, with their causes. */
    record Result(ComparedModule module, List<FoundDifference> differences) {}

    ModuleComparison(Edits edits, UnseenInput unseen, UncomparedFolders uncompared) {
        this.edits = edits;
        this.unseen = unseen;
        this.uncompared = uncompared;
    }

    /**
     * @param before null if the node did not have the module
     * @param after null if it no longer has it
     * @param fleetChanged whether the data of any node differs
     */
    Optional<Result> of(
            String module,
            @Nullable Input before,
            @Nullable Input after,
            Supplier<SavedFacts> facts,
            Optional<String> assumed,
            BooleanSupplier fleetChanged) {
        Input any = Objects.requireNonNull(after == null ? before : after);
        boolean linked = unseen.isLinked(module);
        List<ValueEdit> values = List.of();
        List<Edits.Edit> general = new ArrayList<>();
        boolean moved = false;
        boolean otherOs = before != null
                && after != null
                && !before.node().os().equals(after.node().os());
        if (before == null || after == null) {
            general.addAll(edits.ofModule(any.node(), module));
        } else {
            values = ValueEdit.between(KeyPath.of(module), before.configuration(), after.configuration());
            Supplier<ComparedModule> compared =
                    () -> outcome(module, before, after, facts.get()).module();
            general.addAll(
                    UncomparedFolders.without(edits.ofCode(before.code(), after.code()), after.code(), compared));

            if (general.isEmpty() && (linked || after.code().isBuilt())) {
                general.addAll(elsewhere.get());
            }
            if (general.isEmpty() && values.isEmpty() && after.code().isBuilt() && fleetChanged.getAsBoolean()) {
                general.addAll(edits.anywhere());
            }
            moved = !before.node().role().equals(after.node().role())
                    || !before.node().labels().equals(after.node().labels());
            // Compiled code, also the type of another module, can differ without a sign in this folder.
            if (general.isEmpty()
                    && values.isEmpty()
                    && !moved
                    && !otherOs
                    && !after.code().isCompiled()
                    && !after.code().isBuilt()) {
                if (uncompared.areIn(after.code())) {
                    outcome(module, before, after, facts.get()); // declaring the module notes them
                }
                return Optional.empty();
            }
        }
        if (after != null && after.code().broken()) {
            return Optional.empty();
        }
        Outcome outcome = outcome(module, before, after, facts.get());
        report(outcome.after().problems(), any.node(), problems);
        report(outcome.before().problems(), any.node(), oldProblems);
        moved &= outcome.reads("node") || outcome.doubt() != null;

        List<FoundDifference> found = new ArrayList<>(outcome.differences());
        String secret = Messages.text("ModuleComparison.secret");
        if (general.isEmpty() && !moved && !values.isEmpty() && values.stream().allMatch(ValueEdit::isOfSecrets)) {
            found.replaceAll(one -> one.withDoubt(secret));
        }
        String doubt = outcome.doubt();
        if (doubt == null && linked && (!general.isEmpty() || any.code().loaded() == null)) {
            doubt = Messages.text("ModuleComparison.linked");
        }
        // If only the OS is in doubt, the resources already show what the values do.
        boolean showsValues = doubt != null || found.isEmpty();
        if (doubt == null
                && assumed.filter(
                                path -> outcome.reads(path) || (path.equals("os") && isForOtherSystems(before, after)))
                        .isPresent()) {
            doubt = Messages.text("Side.osUnknown");
        } else if (doubt == null
                && found.isEmpty()
                && any.code().loaded() != null
                && values.stream()
                        .anyMatch(value ->
                                value.isOfSecrets() && (any.code().isCompiled() || outcome.mayDependOn(value)))) {
            doubt = secret;
        }
        FoundDifference.Kind kind = before == null
                ? FoundDifference.Kind.ADDED
                : after == null ? FoundDifference.Kind.REMOVED : FoundDifference.Kind.CHANGED;
        boolean inputDiffers = kind != FoundDifference.Kind.CHANGED
                || !general.isEmpty()
                || !values.isEmpty()
                || moved
                || otherOs && (outcome.reads("os") || any.code().isBuilt())
                || (any.code().isBuilt() && fleetChanged.getAsBoolean());
        if (doubt != null && inputDiffers && outcome.after().problems().isEmpty()) {
            found.add(FoundDifference.plain(
                    kind,
                    module,
                    "module " + module,
                    Stream.concat(
                                    outcome.module().traces().otherQuestions().stream(),
                                    showsValues ? values.stream().flatMap(ValueEdit::details) : Stream.empty())
                            .toList(),
                    doubt));
        }
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ModuleFolder folder = any.code().folder();
        String source = folder == null ? "" : folder.place(ModuleFolder.YAML).file();
        Causes causes = causes(any, source, general, values);
        if (moved) {
            causes.add("node/", edits.ofNode(any.node()));
        }
        List<FoundDifference> all = new ArrayList<>(causes.assign(
                found,
                subject -> subject.equals("module " + module)
                        ? Set.of("")
                        : outcome.module().traces().readsAndItems(subject, edits.layer(source))));
        return Optional.of(new Result(outcome.module(), all));
    }

    private Causes causes(Input input, String source, List<Edits.Edit> ofFiles, List<ValueEdit> values) {
        Causes causes = new Causes();
        ModuleFolder folder = input.code().folder();
        String home = folder == null ? "" : folder.shown();
        for (Edits.Edit edit : ofFiles) {
            String file = edit.place().file();
            if (file.startsWith(home + "/files/") || file.startsWith(home + "/templates/")) {
                causes.add(file.substring(home.length()) + "/", List.of(edit));
            } else if (file.equals(source)) {
                causes.addCode(edit, edits.layer(file));
            } else {
                causes.add(List.of(edit));
            }
        }
        for (ValueEdit value : values) {
            List<Edits.Edit> own = edits.of(value, input.node());
            value.reads().stream().distinct().forEach(path -> causes.add(path, own));
            causes.name(value.names(input.configuration()), own);
        }
        return causes;
    }

    private static boolean isForOtherSystems(@Nullable Input before, @Nullable Input after) {
        LoadedModule old = before == null ? null : before.code().loaded();
        LoadedModule now = after == null ? null : after.code().loaded();
        try {
            return old != null && now != null && !old.supports().equals(now.supports());
        } catch (SuilException e) {
            return true;
        }
    }

    private List<Edits.Edit> findElsewhere() {
        return unseen.changed().get().stream()
                .map(file -> FileEdits.whole(file, false))
                .toList();
    }

    /** Adds errors of the new workspace. */
    void report(List<Problem> found, Node node) {
        report(found, node, problems);
    }

    private static void report(List<Problem> found, Node node, Map<String, List<Problem>> to) {
        found.forEach(problem ->
                to.computeIfAbsent(node.name(), any -> new ArrayList<>()).add(problem.withNode(node.name())));
    }

    /** Passes on the errors of both workspaces, in the order of the nodes. */
    void problems(ProblemCollector now, ProblemCollector old) {
        problems.values().forEach(now::addAll);
        oldProblems.values().forEach(old::addAll);
    }

    /** What all modules of a node declare in both revisions. Those without a difference are the same in both. */
    BothRevisions both(
            Node node,
            boolean isNew,
            Map<String, Input> was,
            Map<String, Input> is,
            List<Result> results,
            SavedFacts facts) {
        Map<String, ComparedModule> compared = new HashMap<>();
        results.forEach(result -> compared.put(result.module().name(), result.module()));
        Map<String, ModuleItems> same = new HashMap<>();
        BiFunction<Map<String, Input>, Function<ComparedModule, ModuleItems>, CombinedModules> revision =
                (inputs, side) -> new CombinedModules(() -> inputs.keySet().stream()
                        .map(name -> compared.containsKey(name)
                                ? side.apply(compared.get(name))
                                : same.computeIfAbsent(name, any -> items(name, is.get(name), facts)))
                        .toList());
        return new BothRevisions(
                node, isNew, was, is, revision.apply(was, ComparedModule::was), revision.apply(is, ComparedModule::is));
    }

    private ModuleItems items(String module, @Nullable Input input, SavedFacts facts) {
        return input == null
                ? new ModuleItems(module, Rendered.NOTHING)
                : shared(
                        renderings,
                        input.key(),
                        reads -> reads.values(input.node(), module, facts),
                        () -> new ModuleItems(module, input.render(facts)),
                        items -> NodeReads.of(items.rendered));
    }

    /** @param readBy returns null for a result that must not be shared */
    private <T> T shared(
            Map<List<Object>, Shared<T>> known,
            List<Object> key,
            Function<NodeReads, String> values,
            Supplier<T> compute,
            Function<T, @Nullable NodeReads> readBy) {
        Shared<T> last = known.get(key);
        if (last != null) {
            String own = values.apply(last.reads());
            Shared<T> same = own.equals(last.values()) ? last : known.get(List.of(key, last.reads(), own));
            if (same != null) {
                return same.result();
            }
        }
        T result = compute.get();
        NodeReads reads = readBy.apply(result);
        // Where each node has input of its own, keeping the results would only cost memory.
        if (reads != null && (!asked.add(key.hashCode()) || known.size() < KEPT)) {
            if (known.size() >= KEPT) {
                known.clear();
            }
            known.put(key, new Shared<>(result, reads, values.apply(reads)));
            if (last != null) {
                known.put(List.of(key, last.reads(), last.values()), last);
            }
        }
        return result;
    }

    private Outcome outcome(String module, @Nullable Input before, @Nullable Input after, SavedFacts facts) {
        return shared(
                outcomes,
                List.of(before == null ? "" : before.key(), after == null ? "" : after.key()),
                reads -> (before == null ? "" : reads.values(before.node(), module, facts))
                        + (after == null ? "" : reads.values(after.node(), module, facts)),
                () -> compare(module, before, after, facts),
                // A problem names its node and the places of its values.
                one -> one.before().problems().isEmpty()
                                && one.after().problems().isEmpty()
                        ? NodeReads.of(one.before(), one.after())
                        : null);
    }

    private Outcome compare(String module, @Nullable Input old, @Nullable Input now, SavedFacts facts) {
        Input any = Objects.requireNonNull(now == null ? old : now);
        Rendered was = old == null ? Rendered.NOTHING : old.render(facts);
        Rendered is = now == null ? Rendered.NOTHING : now.render(facts);
        SharedFolders folders = new SharedFolders(Stream.of(was, is)
                .map(side ->
                        side.possible().stream().map(DeclaredResource::resource).toList())
                .toList());
        Rendered before = CopiedFiles.asSynced(folders.isEmpty() ? was : was.replacing(folders::named), is);
        Rendered after = CopiedFiles.asSynced(folders.isEmpty() ? is : is.replacing(folders::named), was);
        uncompared.add((old == null ? any : old).code(), before);
        uncompared.add(any.code(), after);
        ComparedModule compared = ComparedModule.of(module, any.code().isReady(), before, after);
        Traces traces = compared.traces();
        boolean wasBroken =
                !before.problems().isEmpty() || (old != null && old.code().broken());

        String doubt = null;
        if (wasBroken) {
            doubt = Messages.text("ModuleComparison.wasBroken");
        } else if (any.code().isBuilt()) {
            doubt = Messages.text("ModuleComparison.built");
        } else if (traces.usesOtherQuestions()) {
            doubt = Messages.text("ModuleComparison.otherQuestions");
        } else if (before.reads().isIncomplete() || after.reads().isIncomplete()) {
            doubt = after.unknown() != null ? after.unknown() : before.unknown();
        }
        Declarations from = before.declarations();
        Declarations to = after.declarations();
        return new Outcome(
                wasBroken || from == null || to == null
                        ? List.of()
                        : traces.judge(
                                module, new ResourceComparison(module, compared.isReady()).of(compared, from, to)),
                doubt,
                compared);
    }
}
