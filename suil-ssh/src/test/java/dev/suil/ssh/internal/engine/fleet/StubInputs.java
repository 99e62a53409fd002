package dev.suil.ssh.internal.engine.fleet;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.files.Revision;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedPhase;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A workspace for tests, with nodes and modules defined in Java. */
final class StubInputs implements RunInputs {

    static final Origin PLACE = new Origin("modules/m/module.yaml", 3, 5);

    private final Map<String, LoadedModule> modules = new LinkedHashMap<>();
    private final Map<String, @Nullable OsFacts> nodes = new LinkedHashMap<>();
    private final Map<String, Set<String>> requires = new LinkedHashMap<>();
    private Mapping config = new Mapping(Entries.empty(), PLACE);
    private final List<Directory.Phase> phases = new ArrayList<>();
    Supplier<Integer> parallel = () -> 1;
    Duration confirm = Duration.ZERO;

    Path workspace = Path.of("");

    StubInputs in(Path folder) {
        workspace = folder;
        return this;
    }

    @Override
    public Surroundings surroundings() {
        return Surroundings.of(workspace, workspace);
    }

    @Override
    public Revision revision() {
        return new Revision(workspace);
    }

    @Override
    public void secure() {}

    /** Adds a node. Its OS is known after a run has read it. */
    StubInputs node(String name, @Nullable OsFacts os) {
        nodes.put(name, os);
        return this;
    }

    /** Adds a phase whose nodes run sequentially. If no phase is added, all nodes share a single phase. */
    StubInputs phase(String name, int maxFailures, String... members) {
        phases.add(new ResolvedPhase(name, 1, maxFailures, List.of(members)));
        return this;
    }

    StubInputs module(String name, Supplier<Declarations> declarations) {
        return module(name, (reveal, context) -> declarations.get());
    }

    StubInputs module(String name, BiFunction<Function<Secret, String>, NodeContext, Declarations> declare) {
        return module(name, "sha256:1", declare);
    }

    StubInputs module(
            String name, String digest, BiFunction<Function<Secret, String>, NodeContext, Declarations> declare) {
        modules.put(name, new StubModule(name, digest, Set.of(), declare));
        return this;
    }

    /** Adds a module that needs the results of {@code probes} to declare its resources. */
    StubInputs probing(String name, Set<Fact<?, ?>> probes, Function<NodeContext, Declarations> declare) {
        modules.put(name, new StubModule(name, "sha256:1", probes, (reveal, node) -> declare.apply(node)));
        return this;
    }

    /** Makes {@code module} require {@code others}. */
    StubInputs requires(String module, String... others) {
        requires.put(module, Set.of(others));
        return this;
    }

    /** Gives every module the configuration {@code {value: value}}. */
    StubInputs configured(Value value) {
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        entries.add("value", PLACE, value);
        config = new Mapping(entries.build(), PLACE);
        return this;
    }

    private record StubModule(
            String name,
            String digest,
            Set<Fact<?, ?>> probes,
            BiFunction<Function<Secret, String>, NodeContext, Declarations> declare)
            implements LoadedModule {
        @Override
        public Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
            return probes;
        }

        @Override
        public Declarations declare(
                Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force) {
            return declare.apply(reveal, node);
        }
    }

    @Override
    public Directory resolve(Run run, Map<String, OsFacts> probed) {
        nodes.putAll(probed);
        List<Node> resolved = nodes.entrySet().stream()
                .map(node -> node(node.getKey(), node.getValue(), modules.keySet()))
                .toList();
        List<String> names = List.copyOf(nodes.keySet());
        return new ResolvedRun(
                run,
                phases.isEmpty() ? List.of(new ResolvedPhase("main", parallel.get(), 0, names)) : phases,
                resolved,
                names,
                List.of(),
                List.of(),
                null);
    }

    @Override
    public Directory whole(Run run, Map<String, OsFacts> probed) {
        return resolve(run, probed);
    }

    @Override
    public Directory reachable(Run run) {
        return resolve(run, Map.of());
    }

    @Override
    public List<Problem> check(Directory directory) {
        return List.of();
    }

    @Override
    public List<Problem> problems(Run run) {
        return List.of();
    }

    @Override
    public Map<String, LoadedModule> loadCorrect(Collection<String> names) {
        return load(names);
    }

    private Node node(String name, @Nullable OsFacts os, Collection<String> names) {
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        names.forEach(module -> entries.add(module, PLACE, config));
        Mapping configs = new Mapping(entries.build(), PLACE);
        List<NodeModule> list = names.stream()
                .map(module -> new NodeModule(module, null, requires.getOrDefault(module, Set.of()), module))
                .toList();
        Mapping none = new Mapping(Entries.empty(), PLACE);
        return new ResolvedNode(
                name,
                "web",
                "main",
                Map.of(),
                Optional.ofNullable(os),
                list,
                none,
                configs,
                configs,
                List.of(),
                Environments.ANY,
                name,
                null);
    }

    @Override
    public Directory provisional(Run run, Map<String, OsFacts> probed) {
        return resolve(run, probed);
    }

    @Override
    public Deployment deployment(Node node) {
        return new Deployment(
                node.name(),
                Deployment.Connector.LOCAL,
                true,
                node.name(),
                false,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                null,
                false,
                false,
                false,
                false,
                null,
                null,
                Duration.ofSeconds(5),
                0,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                Deployment.Sudo.NEVER,
                null,
                null,
                confirm,
                Duration.ZERO,
                true,
                null);
    }

    @Override
    public Map<String, LoadedModule> load(Collection<String> names) {
        Map<String, LoadedModule> loaded = new LinkedHashMap<>(modules);
        loaded.keySet().retainAll(names);
        return loaded;
    }
}
