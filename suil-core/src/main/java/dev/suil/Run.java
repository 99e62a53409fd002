package dev.suil;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.KeyPath;
import dev.suil.internal.json.RepeatedRun;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.support.data.Shard;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the nodes that suil works on, and the nodes that their lookups search. Start with {@link #role},
 * {@link #node} or {@link #all}; the other methods return a modified copy. Immutable.
 */
public final class Run {

    private final Kind kind;
    private final String name;
    private List<String> limits = List.of();
    private List<String> only = List.of();
    private @Nullable String phase;
    private @Nullable String shard;
    private @Nullable Scope scope;
    private List<String> overrides = List.of();
    private @Nullable Predicate<? super Node> where;
    private List<PhaseRule> phases = List.of();
    private @Nullable String job;
    private List<String> skipped = List.of();
    private @Nullable Set<String> repeated;

    private enum Kind {
        ROLE,
        NODE,
        ALL
    }

    /** The nodes that lookups search. This does not change which nodes are selected. */
    public enum Scope {
        /** The run's own nodes: the role's nodes, the named nodes, or all nodes. */
        RUN,
        /** Every node in the workspace. */
        WORKSPACE;

        /** The name used with {@code --scope} and in common.yaml. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Finds the scope with this {@link #word}. */
        public static Optional<Scope> parse(String word) {
            return Arrays.stream(values())
                    .filter(scope -> scope.word().equals(word))
                    .findFirst();
        }
    }

    private Run(Kind kind, String name) {
        this.kind = kind;
        this.name = name;
    }

    /** Returns a modified copy. Fields are set only here, before the copy is published. */
    private Run with(Consumer<Run> change) {
        Run copy = new Run(kind, name);
        copy.limits = limits;
        copy.only = only;
        copy.phase = phase;
        copy.shard = shard;
        copy.scope = scope;
        copy.overrides = overrides;
        copy.where = where;
        copy.phases = phases;
        copy.job = job;
        copy.skipped = skipped;
        copy.repeated = repeated;
        change.accept(copy);
        return copy;
    }

    /** Selects every node of {@code role}. */
    public static Run role(String role) {
        return new Run(Kind.ROLE, role);
    }

    /** Selects one node. */
    public static Run node(String node) {
        return new Run(Kind.NODE, node);
    }

    /** Selects these nodes. Each must exist. */
    public static Run nodes(Collection<String> nodes) {
        return node(String.join(",", new TreeSet<>(nodes)));
    }

    /** Selects every node in the workspace. */
    public static Run all() {
        return new Run(Kind.ALL, "");
    }

    /**
     * Repeats a recorded run for the nodes that did not succeed, as {@code suil apply --failed-of} does: with its
     * selection, scope and overrides, and with its job, modules and skipped modules. The shard is not repeated, because
     * the nodes can be in any. Nor are a program's own {@link #where} and {@link #phases}, which no record has.
     *
     * @param past a {@code PastRun} of {@code suil-ssh}
     * @throws SuilException if no node has failed, or the record does not say what the run selected
     */
    public static Run failedOf(Supplier<Map<String, Object>> past) {
        return new RepeatedRun(past.get()).nodes().onlyFailedOf(past);
    }

    /**
     * Like {@link #failedOf}, but keeps the selection and the overrides of this run.
     *
     * @throws IllegalStateException if both runs select modules
     */
    public Run onlyFailedOf(Supplier<Map<String, Object>> past) {
        RepeatedRun recorded = new RepeatedRun(past.get());
        Run run = only(recorded.failed());
        if (Stream.of("job", "skip", "modules")
                .allMatch(key -> recorded.texts(key).isEmpty())) {
            return run;
        } else if (job != null || repeated != null) {
            throw new IllegalStateException(Messages.text("Run.repeatsModules"));
        }
        return run.with(copy -> {
            copy.job = recorded.texts("job").stream().findFirst().orElse(null);
            copy.skipped = Stream.concat(skipped.stream(), recorded.texts("skip").stream())
                    .toList();
            copy.repeated = Set.copyOf(recorded.texts("modules"));
        });
    }

    /**
     * Selects only nodes that match this limit or another one. With a leading {@code !}, the limit excludes the nodes
     * that match.
     *
     * @param limit a glob over names, or {@code label.X=V}
     */
    public Run limit(String limit) {
        return with(copy -> copy.limits = plus(limits, limit));
    }

    /**
     * Selects only nodes with these names. Names of nodes that are not in the run are ignored, but it is an error if no
     * node is left.
     *
     * @throws SuilException if {@code nodes} is empty
     */
    public Run only(Collection<String> nodes) {
        if (nodes.isEmpty()) {
            throw Rejections.of(
                    ProblemCode.SELECTOR_NOTHING, Messages.text("Run.noNodes"), Messages.text("Run.noNodesHint"));
        }
        return with(copy -> copy.only = List.copyOf(nodes));
    }

    /**
     * Selects only the nodes of one phase; null selects all phases. It is an error if the run has no node in that
     * phase.
     */
    public Run phase(@Nullable String phase) {
        return with(copy -> copy.phase = phase);
    }

    /**
     * Selects only one part of each phase's nodes, to split a run between several processes. Each node is in exactly one
     * part.
     *
     * @param part such as {@code 2/3} for the second of three; null selects all nodes
     * @throws IllegalArgumentException if {@code part} has another form
     */
    public Run shard(@Nullable String part) {
        if (part != null && Shard.parse(part).isEmpty()) {
            throw new IllegalArgumentException(Messages.text("Run.invalidShard", part));
        }
        return with(copy -> copy.shard = part);
    }

    /** Sets which nodes lookups search, instead of the value in common.yaml. */
    public Run scope(Scope scope) {
        return with(copy -> copy.scope = scope);
    }

    /**
     * Adds a layer above all others that sets one value.
     *
     * @param assignment a dotted path and a value in YAML, such as {@code nginx.port=8080}
     */
    public Run set(String assignment) {
        return with(copy -> copy.overrides = plus(overrides, assignment));
    }

    /**
     * Sets one value above all layers, for this run only. A string stays that string, whatever it contains, so it may
     * come from a form. Lists and maps merge with the lower layers. Records and diffs show the value: pass a secret with
     * {@link WorkspaceOptions#withSecret}.
     *
     * @param path a dotted path, such as {@code nginx.port}
     * @param value a string, a finite number, a boolean, null, or a collection or a map with string keys of these
     * @throws IllegalArgumentException if the path is invalid or contains {@code =}, or the value has another type
     */
    public Run set(String path, @Nullable Object value) {
        if (path.contains("=") || KeyPath.parse(path).isEmpty()) {
            throw new IllegalArgumentException(Messages.text("Run.invalidPath", path));
        }
        return set(path + "=" + YamlScalars.flow(path, value));
    }

    /**
     * Selects only nodes for which {@code condition} and all earlier conditions are true. It is not an error if no node
     * is left.
     *
     * <p>suil evaluates the condition after it has resolved all nodes in the run, so it reports the problems of all of
     * them. If the OS of a node is unknown, the node has only part of its data.
     * {@link OpenWorkspace#resolveProvisionally} selects such a node without evaluating the condition.
     */
    public Run where(Predicate<? super Node> condition) {
        Predicate<? super Node> before = where;
        Predicate<Node> both = node -> {
            try {
                return (before == null || before.test(node)) && condition.test(node);
            } catch (RuntimeException e) {
                throw OwnCode.noting("node " + node.name(), e);
            }
        };
        return with(copy -> copy.where = both);
    }

    /**
     * Uses {@code phases} instead of those in common.yaml. A node belongs to the first phase whose condition is true,
     * or else to the first phase without a condition.
     *
     * @throws IllegalArgumentException if two phases have the same name
     */
    public Run phases(List<PhaseRule> phases) {
        if (phases.stream().map(PhaseRule::name).distinct().count() < phases.size()) {
            throw new IllegalArgumentException("two phases have one name");
        }
        return with(copy -> copy.phases = List.copyOf(phases));
    }

    /**
     * Applies only {@code module} and the modules that it requires, even if the nodes do not list it; null for no job.
     * Nothing is pruned. Of what an unlisted module does, only access becomes a leftover.
     *
     * @throws IllegalStateException if this run repeats the modules of a past one
     */
    public Run job(@Nullable String module) {
        if (repeated != null) {
            throw new IllegalStateException(Messages.text("Run.repeatsModules"));
        }
        return with(copy -> copy.job = module);
    }

    /** Leaves out a module. Nothing is pruned. */
    public Run skip(String module) {
        return with(copy -> copy.skipped = plus(skipped, module));
    }

    /** The names given to {@link #node} or {@link #nodes}, sorted; empty for another kind of run. */
    public List<String> namedNodes() {
        return kind == Kind.NODE ? List.copyOf(new TreeSet<>(List.of(name.split(",", -1)))) : List.of();
    }

    /** The selected role; null if this run does not select by role. */
    public @Nullable String role() {
        return kind == Kind.ROLE ? name : null;
    }

    /** Whether this run started with {@link #all}. */
    public boolean isAll() {
        return kind == Kind.ALL;
    }

    /** The role, or the nodes with commas between them; empty for all nodes. */
    public String name() {
        return name;
    }

    /** The arguments of {@link #limit}. */
    public List<String> limits() {
        return limits;
    }

    /** The names given to {@link #only(Collection)}; empty if there are none. */
    public List<String> only() {
        return only;
    }

    /** The selected phase; null for all. */
    public @Nullable String phase() {
        return phase;
    }

    /** The selected shard, such as {@code 2/3}; null for all. */
    public @Nullable String shard() {
        return shard;
    }

    /** The nodes that lookups search; null for the value of {@code lookups} in common.yaml. */
    public @Nullable Scope scope() {
        return scope;
    }

    /** The layers above all others as {@code PATH=VALUE}, lowest first. */
    public List<String> overrides() {
        return overrides;
    }

    /** The condition that each selected node must meet; null for none. */
    public @Nullable Predicate<? super Node> where() {
        return where;
    }

    /** The program's phases; empty for those in common.yaml. */
    public List<PhaseRule> phases() {
        return phases;
    }

    /** The module that is applied as a job; null for none. */
    public @Nullable String job() {
        return job;
    }

    /** The modules that are not applied. */
    public List<String> skipped() {
        return skipped;
    }

    /** The {@code --module} of the run that {@link #failedOf} repeats. Absent if that run applied all modules. */
    public Optional<Set<String>> repeatedModules() {
        return Optional.ofNullable(repeated);
    }

    /** The {@code run} of {@code suil config --json}, in plain maps and lists. Jackson writes this. */
    @JsonValue
    public Map<String, Object> toJava() {
        return RunJson.of(this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Run that && fields().equals(that.fields());
    }

    @Override
    public int hashCode() {
        return fields().hashCode();
    }

    @Override
    public String toString() {
        return "Run" + toJava();
    }

    private List<@Nullable Object> fields() {
        return Arrays.asList(
                kind, name, limits, only, phase, shard, scope, overrides, where, phases, job, skipped, repeated);
    }

    private static List<String> plus(List<String> list, String item) {
        List<String> longer = new ArrayList<>(list);
        longer.add(item);
        return List.copyOf(longer);
    }
}
