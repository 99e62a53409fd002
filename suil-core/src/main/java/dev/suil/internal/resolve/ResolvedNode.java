package dev.suil.internal.resolve;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.TypeOf;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.secret.Revealer;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Node}.
 *
 * @param lookups the lookups in {@code config} and {@code deployment}, with the nodes on which they found values
 * @param factsFolder the folder below {@code facts} with its saved facts; usually its name
 * @param revealer gives the plain text of secrets that a program binds; null if they stay secrets
 */
public record ResolvedNode(
        String name,
        String role,
        String phase,
        Map<String, String> labels,
        Optional<OsFacts> os,
        List<NodeModule> modules,
        Mapping deployment,
        Mapping config,
        Mapping data,
        List<NodeLookup> lookups,
        Environments environments,
        String factsFolder,
        @Nullable Revealer revealer)
        implements NodeModule.Owner {

    private static final String DEPLOYMENT = "deployment";

    /** Returns a copy that binds secrets as their plain text. */
    public ResolvedNode revealedBy(Revealer secrets) {
        return copy(phase, os, config, data, secrets);
    }

    /** Casts {@code node} to this class, its only implementation. */
    public static ResolvedNode of(Node node) {
        return (ResolvedNode) node;
    }

    /** The lookups in the configuration of {@code module}. */
    public List<NodeLookup> lookups(String module) {
        return lookups.isEmpty()
                ? lookups
                : lookups.stream()
                        .filter(lookup -> lookup.path().segments().get(0).equals(module))
                        .toList();
    }

    /** Whether {@code module} looks up facts that are not saved. An apply never has such a node. */
    public boolean hasUnknownFacts(String module) {
        return lookups(module).stream().anyMatch(NodeLookup::isIncomplete);
    }

    @Override
    public boolean provisional() {
        return os.isEmpty();
    }

    @Override
    public Map<String, String> osValues() {
        return os.map(OsFacts::asMap).orElse(Map.of());
    }

    @Override
    public List<String> moduleNames() {
        return modules.stream().map(NodeModule::name).toList();
    }

    @Override
    public Optional<String> requiredBy(String module) {
        return modules.stream()
                .filter(one -> one.name().equals(module))
                .findFirst()
                .map(NodeModule::requiredBy);
    }

    @Override
    public Optional<Value> get(KeyPath path) {
        return !path.isRoot() && path.segments().get(0).equals(DEPLOYMENT)
                ? at(
                        deployment,
                        new KeyPath(path.segments().subList(1, path.segments().size())))
                : at(data, path);
    }

    /** The value at {@code path} under {@code root}. A number is the position of a list item. */
    public static Optional<Value> at(Value root, KeyPath path) {
        @Nullable Written here = root;
        for (String segment : path.segments()) {
            here = Contents.child(here, segment);
        }
        return Optional.ofNullable((Value) here);
    }

    /** The data, with {@code deployment}. */
    Mapping whole() {
        ArrayEntries.Builder<Value> whole =
                new ArrayEntries.Builder<>(data.entries().size() + 1);
        whole.add(DEPLOYMENT, deployment.origin(), deployment);
        for (int i = 0; i < data.entries().size(); i++) {
            whole.add(
                    data.entries().key(i),
                    data.entries().keyOrigin(i),
                    data.entries().value(i));
        }
        return new Mapping(whole.build(), data.origin());
    }

    /** Whether lookups under {@code key} are expanded. */
    boolean isExpanded(String key) {
        return key.equals(DEPLOYMENT)
                || modules.stream().anyMatch(module -> module.name().equals(key));
    }

    @Override
    public Optional<Mapping> config(String module) {
        return config.entries().get(module) instanceof Mapping mapping ? Optional.of(mapping) : Optional.empty();
    }

    @Override
    public <T> T get(String path, Class<T> type) {
        return find(path, type).orElseThrow(() -> new SuilException(List.of(missing(parsed(path)))));
    }

    @Override
    public <T> T get(String path, TypeOf<T> type) {
        KeyPath parsed = parsed(path);
        Problems problems = new Problems();
        Optional<T> bound = present(parsed)
                .flatMap(value -> Binder.ofProgram(problems, revealer).bind(value, parsed, type));
        throwIfAny(problems);
        return bound.orElseThrow(() -> new SuilException(List.of(missing(parsed))));
    }

    @Override
    public <T> Optional<T> find(String path, Class<T> type) {
        KeyPath parsed = parsed(path);
        return present(parsed).flatMap(value -> bound(value, parsed, type));
    }

    @Override
    public <T> List<T> list(String path, Class<T> item) {
        KeyPath parsed = parsed(path);
        Value value = present(parsed).orElse(null);
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof Sequence sequence)) {
            throw failed(Problem.of(
                            ProblemCode.MODULE_CONFIG,
                            value.origin(),
                            Messages.text("ResolvedNode.expectedList", Kinds.one(value)))
                    .withPath(parsed));
        }
        Problems problems = new Problems();
        List<T> items = new ArrayList<>();
        for (Value one : sequence.items()) {
            Binder.ofProgram(problems, revealer).bind(one, parsed, item).ifPresent(items::add);
        }
        throwIfAny(problems);
        return List.copyOf(items);
    }

    @Override
    public <T> T config(String module, Class<T> type) {
        Mapping configuration = config(module)
                .orElseThrow(() -> failed(
                        Problem.of(ProblemCode.MODULE_CONFIG, null, Messages.text("ResolvedNode.unknownModule", module))
                                .withPath(KeyPath.of(module))
                                .withHint(Suggest.hint(module, moduleNames()))));
        return bound(configuration, KeyPath.of(module), type).orElseThrow();
    }

    private <T> Optional<T> bound(Value value, KeyPath path, Class<T> type) {
        Problems problems = new Problems();
        Optional<T> bound = Binder.ofProgram(problems, revealer).bind(value, path, type);
        throwIfAny(problems);
        return bound;
    }

    private Optional<Value> present(KeyPath path) {
        return get(path).filter(value -> !(value instanceof Scalar scalar && scalar.isNull()));
    }

    /** Reports a missing value, at the location of the innermost mapping or list that exists. */
    private Problem missing(KeyPath path) {
        List<String> segments = path.segments();
        int known = segments.size() - 1;
        while (known > 0 && present(new KeyPath(segments.subList(0, known))).isEmpty()) {
            known--;
        }
        String key = segments.get(known);
        Value holder = known == 0
                ? data
                : present(new KeyPath(segments.subList(0, known))).orElseThrow();
        Value empty = get(new KeyPath(segments.subList(0, known + 1))).orElse(null);
        return empty != null
                ? problem(empty.origin(), Messages.text("JavaResources.empty", key), path)
                : problem(holder.origin(), Messages.text("Binder.missing", key), path)
                        .withHint(
                                holder instanceof Mapping mapping
                                        ? Suggest.hint(key, mapping.entries().keys())
                                        : null);
    }

    private Problem problem(Origin place, String message, KeyPath path) {
        @Nullable Origin written = place.file().isEmpty() ? null : place;
        return Problem.of(ProblemCode.MODULE_CONFIG, written, message)
                .withPath(path)
                .withNode(name);
    }

    private void throwIfAny(Problems problems) {
        if (!problems.isEmpty()) {
            throw new SuilException(problems.list().stream()
                    .map(problem -> problem.withNode(name))
                    .toList());
        }
    }

    private SuilException failed(Problem problem) {
        return new SuilException(List.of(problem.withNode(name)));
    }

    private static KeyPath parsed(String path) {
        return KeyPath.parse(path)
                .orElseThrow(() -> new IllegalArgumentException("'" + path + "' is not a dotted path of keys"));
    }

    /** Returns a copy with changed configurations. {@code change} gets the name and configuration of each module. */
    public ResolvedNode with(BiFunction<String, Mapping, Mapping> change) {
        return copy(phase, os, changed(config, change), changed(data, change), revealer);
    }

    private static Mapping changed(Mapping configs, BiFunction<String, Mapping, Mapping> change) {
        return Contents.changed(
                configs.entries(),
                configs.origin(),
                (key, value) -> value instanceof Mapping mapping ? change.apply(key, mapping) : value);
    }

    /** Returns a copy assigned to {@code phase}. */
    ResolvedNode in(String phase) {
        return copy(phase, os, config, data, revealer);
    }

    /** Returns a copy with the given OS. Only correct if no layer depends on the OS. */
    public ResolvedNode on(OsFacts os) {
        return copy(phase, Optional.of(os), config, data, null);
    }

    private ResolvedNode copy(
            String phase, Optional<OsFacts> os, Mapping config, Mapping data, @Nullable Revealer revealer) {
        return new ResolvedNode(
                name,
                role,
                phase,
                labels,
                os,
                modules,
                deployment,
                config,
                data,
                lookups,
                environments,
                factsFolder,
                revealer);
    }
}
