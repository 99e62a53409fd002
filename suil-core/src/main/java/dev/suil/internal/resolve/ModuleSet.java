package dev.suil.internal.resolve;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.resolve.LayeredWorkspace.ModuleName;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.Requires;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The modules in {@code modules/} and {@code modules.yaml}, and their order on each node. Thread-safe. */
public final class ModuleSet {

    private final LayerFiles layers;
    private final ModuleHomes homes;
    /** The source of each module, by name: a workspace folder, or a Git address. */
    private final Map<String, String> sources = new LinkedHashMap<>();

    private final Set<String> names;
    private final Set<String> needed = ConcurrentHashMap.newKeySet();
    /**
     * A cache of module lists in run order. Lists with problems are not cached, because problem locations are specific
     * to one node.
     */
    private final Map<Listed, List<NodeModule>> ordered = new ConcurrentHashMap<>();

    /**
     * A cache key: a node's listed modules, its OS, and the code selected for modules whose version depends on the
     * node.
     */
    private record Listed(List<String> names, @Nullable OsFacts os, Map<String, String> code) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Listed that
                    && names.equals(that.names)
                    && Objects.equals(os, that.os)
                    && code.equals(that.code);
        }

        @Override
        public int hashCode() {
            return Objects.hash(names, os, code);
        }

        String code(String module) {
            return code.getOrDefault(module, module);
        }
    }

    ModuleSet(LayerFiles layers, ModuleHomes homes) {
        this.layers = layers;
        this.homes = homes;
        for (String name : layers.files().names("modules")) {
            if (Names.isModule(name) && layers.files().isFolder("modules/" + name)) {
                sources.put(name, "modules/" + name);
            }
        }
        homes.modules()
                .sources()
                .forEach((name, source) -> sources.merge(
                        name,
                        shown(name, source),
                        (folder, other) -> source instanceof ModuleSource.Git ? other : folder));
        homes.code().keySet().forEach(name -> sources.putIfAbsent(name, "modules/" + name));
        homes.implied().forEach(name -> sources.put(name, "suil"));
        names = Collections.unmodifiableSet(new TreeSet<>(sources.keySet()));
    }

    private static String shown(String name, ModuleSource source) {
        return source instanceof ModuleSource.Git git
                ? git.url()
                : source instanceof ModuleSource.Builtin ? "suil" : "modules/" + name;
    }

    /** The problems found in modules.yaml, and its missing modules. */
    List<Problem> problems() {
        return homes.check().list();
    }

    public ModuleHomes homes() {
        return homes;
    }

    public boolean has(String module) {
        return sources.containsKey(module);
    }

    public Set<String> names() {
        return names;
    }

    /** Whether the workspace has a modules.yaml. */
    public boolean hasFile() {
        return homes.modules().present();
    }

    /** Whether {@code module} comes from a Git repository or is bundled with suil. */
    public boolean isFromElsewhere(String module) {
        return !sources.getOrDefault(module, "modules/").startsWith("modules/");
    }

    /**
     * A node's modules in run order.
     *
     * @param listed the modules listed for the node, with their locations
     * @param labels the node's labels
     * @param problems receives the problems found in the modules
     */
    List<NodeModule> order(
            Map<String, Origin> listed,
            @Nullable OsFacts os,
            String node,
            Map<String, String> labels,
            Problems problems) {
        Map<String, String> code = new HashMap<>();
        homes.modules()
                .versions()
                .keySet()
                .forEach(module -> code.put(module, homes.modules().code(module, node, labels)));
        Listed key = new Listed(List.copyOf(listed.keySet()), os, code);
        List<NodeModule> known = ordered.get(key);
        if (known != null) {
            return known;
        }
        Problems found = new Problems();
        List<NodeModule> order = new ArrayList<>();
        order(listed.keySet(), key::code, requires -> requires.on(os), found)
                .forEach((module, requiredBy) -> order.add(new NodeModule(
                        module,
                        requiredBy,
                        layers.requires(key.code(module)).value().on(os).keySet(),
                        key.code(module))));
        if (found.isEmpty()) {
            List<NodeModule> first = ordered.putIfAbsent(key, List.copyOf(order));
            return first == null ? List.copyOf(order) : first;
        }
        for (Problem problem : found.list()) {
            problems.add(problem.code().id().startsWith("requires.") ? problem.withNode(node) : problem);
        }
        return List.copyOf(order);
    }

    /** Notes the files without which a module has no error, but declares less. */
    void need(NodeModule module) {
        if (needed.contains(module.code())) {
            return;
        }
        FileTree files = homes.revision().files();
        for (String name : List.of("module.yaml", "schema.yaml", "requires.yaml", "data")) {
            files.need("modules/" + module.code() + "/" + name);
        }
        if (!isFromElsewhere(module.name())) {
            layers.moduleData(module.code()).forEach(files::need);
        }
        needed.add(module.code());
    }

    private Map<String, @Nullable String> order(
            Set<String> listed,
            UnaryOperator<String> code,
            Function<Requires, Map<String, Origin>> required,
            Problems problems) {
        return new ModuleOrder(
                        module -> {
                            LayerFiles.Read<Requires> requires = layers.requires(code.apply(module));
                            problems.addAll(requires.problems());
                            return required.apply(requires.value());
                        },
                        this::has,
                        names,
                        problems)
                .order(listed);
    }

    /**
     * All modules in run order, each after the modules that it requires on any OS.
     *
     * @param listed the modules listed in common.yaml, the roles and the nodes
     * @throws SuilException if the required modules are invalid on any OS
     */
    List<ModuleName> all(Set<String> listed) {
        Set<String> all = new LinkedHashSet<>(listed);
        List<String> implied = homes.implied();
        names.stream().filter(name -> !implied.contains(name)).forEach(all::add);
        Set<String> systems = new TreeSet<>(Set.of(Requires.ALL));
        all.forEach(name -> systems.addAll(layers.requires(name).value().lists().keySet()));
        ProblemCollector problems = new ProblemCollector();
        for (String os : systems) {
            Problems found = new Problems();
            order(all, module -> module, requires -> requires.on(os), found);
            problems.addAll(found.list());
        }
        SuilException.throwIfAny(problems.list());
        // Ignore problems here: the requirements of all systems together may contain a cycle that no single OS has.
        return order(all, module -> module, Requires::anywhere, new Problems()).keySet().stream()
                .map(name -> new ModuleName(
                        name,
                        List.copyOf(layers.requires(name).value().anywhere().keySet()),
                        sources.getOrDefault(name, "data only")))
                .toList();
    }

    /** Sorts modules in run order: depth first, in the order of each list, each module after those that it requires. */
    private static final class ModuleOrder {

        private final Function<String, Map<String, Origin>> requires;
        private final Predicate<String> known;
        private final Collection<String> names;
        private final Problems problems;
        private final Map<String, @Nullable String> ordered = new LinkedHashMap<>();
        private final List<String> way = new ArrayList<>();
        private final Set<String> refused = new LinkedHashSet<>();

        /**
         * @param requires returns the modules that a module requires, with their locations
         * @param known whether the workspace has a module
         * @param names the modules of the workspace, for suggestions
         */
        public ModuleOrder(
                Function<String, Map<String, Origin>> requires,
                Predicate<String> known,
                Collection<String> names,
                Problems problems) {
            this.requires = requires;
            this.known = known;
            this.names = names;
            this.problems = problems;
        }

        /**
         * Returns {@code listed} and all required modules, each with the module that requires it, or with null if it is
         * listed directly.
         */
        public Map<String, @Nullable String> order(Collection<String> listed) {
            for (String module : listed) {
                visit(module, null, listed, null);
            }
            return ordered;
        }

        private void visit(
                String module, @Nullable String requiredBy, Collection<String> listed, @Nullable Origin place) {
            if (ordered.containsKey(module)) {
                return;
            }
            int begin = way.indexOf(module);
            if (begin >= 0) {
                List<String> round = new ArrayList<>(way.subList(begin, way.size()));
                round.add(module);
                if (refused.add(String.join(" ", round))) {
                    problems.add(Problem.of(
                                    ProblemCode.REQUIRES_CYCLE,
                                    place,
                                    Messages.text("ModuleSet.cycle", String.join(" -> ", round)))
                            .withHint(Messages.text("ModuleSet.cycleHint")));
                }
                return;
            }
            way.add(module);
            requires.apply(module).forEach((required, at) -> {
                if (known.test(required) || listed.contains(required)) {
                    visit(required, module, listed, at);
                } else {
                    problems.add(Problem.of(
                                    ProblemCode.REQUIRES_UNKNOWN_MODULE,
                                    at,
                                    Messages.text("ModuleSet.unknownRequirement", module, required))
                            .withHint(ReadyModules.hint(required).orElseGet(() -> Suggest.hint(required, names))));
                }
            });
            way.remove(way.size() - 1);
            ordered.put(module, listed.contains(module) ? null : requiredBy);
        }
    }
}
