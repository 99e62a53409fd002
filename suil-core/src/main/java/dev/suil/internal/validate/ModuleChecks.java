package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.module.declare.FixedItems;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.module.declared.JoinedLines;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.module.yaml.LastResults;
import dev.suil.internal.plan.order.HandlerOrder;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.ProblemCollector;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.OsCache;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks each node's modules without a host: whether they load, their configuration, and what they declare. */
public final class ModuleChecks {

    private static final Mapping NOTHING = new Mapping(Entries.empty(), Origin.file(""));

    /** Systems with different package managers, paths and service names, used if a node's OS is unknown. */
    private static final List<OsFacts> STAND_INS =
            List.of(OsCache.ASSUMED, new OsFacts("redhat", "9", "rocky", null, "x86_64"));

    private final LayeredWorkspace workspace;
    private final Map<String, LoadedModule> modules;
    private final List<Problem> problems;
    private final Set<String> broken;
    private final boolean complete;
    /** The warnings that {@link #check} finds, by node. */
    private final Map<String, Set<Problem>> warningsByNode = new ConcurrentSkipListMap<>();

    private final Set<String> withoutFacts = new ConcurrentSkipListSet<>();

    /** The last result of each module. Nodes with equal input share it. */
    private final Map<List<String>, Result> last = new ConcurrentHashMap<>();

    private volatile List<Desired> lastCorrect = List.of();

    /** @param desired null if the module cannot be declared without its host */
    private record Result(
            Mapping configuration,
            OsFacts os,
            NodeReads reads,
            Node node,
            SavedFacts facts,
            @Nullable Desired desired,
            List<Problem> warnings,
            Set<String> needed) {}

    private ModuleChecks(LayeredWorkspace workspace, ModuleLoader.Loaded loaded) {
        this.workspace = workspace;
        this.modules = loaded.modules();
        this.problems = loaded.problems();
        this.broken = loaded.broken();
        this.complete = loaded.complete();
    }

    /**
     * Loads the modules of the nodes of {@code directory}, and those that modules.yaml declares.
     *
     * @param java whether to load Java code; if not, a Java module is only checked against its schema
     */
    public static ModuleChecks load(LayeredWorkspace workspace, Directory directory, boolean java) {
        Set<String> names = new LinkedHashSet<>();
        directory.nodes().forEach(node -> names.addAll(code(node)));
        names.addAll(workspace.moduleHomes().modules().all().keySet());
        ModuleLoader loader = new ModuleLoader(workspace).forJob(directory.run().job() != null);
        return new ModuleChecks(workspace, loader.load(names, java));
    }

    /** @param known correct modules that need not be loaded again */
    static ModuleChecks of(LayeredWorkspace workspace, Collection<String> names, Map<String, LoadedModule> known) {
        ModuleLoader.Loaded rest = new ModuleLoader(workspace)
                .load(names.stream().filter(name -> !known.containsKey(name)).toList(), true);
        Map<String, LoadedModule> all = new LinkedHashMap<>();
        names.forEach(name -> all.compute(
                name, (any, none) -> known.getOrDefault(name, rest.modules().get(name))));
        return new ModuleChecks(
                workspace, new ModuleLoader.Loaded(all, rest.broken(), rest.problems(), rest.complete()));
    }

    /** The names under which the code for a node's modules is loaded. */
    static List<String> code(Node node) {
        return NodeModule.of(node).stream().map(NodeModule::code).toList();
    }

    /** Returns the same modules, without the findings of earlier checks. */
    ModuleChecks anew() {
        return new ModuleChecks(workspace, new ModuleLoader.Loaded(modules, broken, problems, complete));
    }

    Collection<LoadedModule> all() {
        return modules.values();
    }

    /** The modules of {@code node} that have code. */
    List<LoadedModule> of(Node node) {
        return code(node).stream()
                .flatMap(code -> Stream.ofNullable(modules.get(code)))
                .toList();
    }

    /** Whether a module passes the data to another program. */
    static boolean hasPreparedType(Collection<LoadedModule> modules) {
        return modules.stream()
                .flatMap(module -> module.usedTypes().stream())
                .anyMatch(PreparedType.class::isAssignableFrom);
    }

    List<Problem> warnings() {
        return modules.values().stream()
                .sorted(Comparator.comparing(LoadedModule::name))
                .flatMap(module -> ModuleWarnings.of(module).warnings().stream())
                .toList();
    }

    List<Problem> gaps(Directory directory) {
        return GapWarnings.of(modules.values(), directory.nodes());
    }

    /** The mistakes that concern the nodes of {@code directory}, also the accepted ones. Call {@link #check} first. */
    List<Mistake> mistakes(Directory directory) {
        List<Mistake> all = new ArrayList<>(RunChecks.mistakes(directory, this::of));
        warningsByNode.values().forEach(ofNode -> ofNode.forEach(warning -> all.add(Mistake.warning(warning))));
        return all;
    }

    private static List<Problem> itemWarnings(Desired module) {
        List<Problem> warnings = new ArrayList<>(new HandlerOrder(List.of(module)).warnings());
        warnings.addAll(JoinedLines.in(module));
        for (Desired.Item item : module.resources()) {
            List<String> texts =
                    new ArrayList<>(ItemFields.warnings(item.declared().fields()));
            if (item.declared().resource() instanceof FileResource file
                    && file.wanted() instanceof GivenContent given) {
                given.scriptWarning().ifPresent(texts::add);
            }
            texts.forEach(text -> warnings.add(
                    Problem.of(ProblemCode.MODULE_RESOURCE, item.declared().place(), item.id() + ": " + text)));
        }
        return warnings;
    }

    private void warn(String node, Problem warning) {
        warningsByNode.computeIfAbsent(node, name -> new LinkedHashSet<>()).add(warning.withNode(node));
    }

    /** The modules that have code, including those with problems. */
    Set<String> withCode() {
        Set<String> names = new TreeSet<>(modules.keySet());
        names.addAll(broken);
        return names;
    }

    /**
     * Returns a {@code Directory} without the nodes whose modules have problems. It lists each problem once, including
     * those already in {@code directory}.
     */
    public Directory check(Directory directory) {
        return check(directory, node -> null);
    }

    /** Like {@link #check(Directory)}, but with the saved facts. It also declares the modules that ask their host. */
    Directory checkWithSavedFacts(Directory directory) {
        SavedFacts.Reader facts = new SavedFacts.Reader(workspace);
        return check(directory, node -> facts.read(ResolvedNode.of(node).factsFolder()));
    }

    private Directory check(Directory directory, Function<Node, @Nullable SavedFacts> facts) {
        ProblemCollector all = new ProblemCollector();
        all.addAll(directory.problems());
        all.addAll(problems);
        List<Node> correct = new ArrayList<>();
        List<List<Problem>> found = new ArrayList<>();
        // The first node goes alone. Otherwise each thread would declare what all nodes share.
        List<Node> nodes = directory.nodes();
        int first = Math.min(1, nodes.size());
        for (List<Node> part : List.of(nodes.subList(0, first), nodes.subList(first, nodes.size()))) {
            found.addAll(workspace.surroundings().workers().map(part, node -> problems(node, facts.apply(node))));
        }
        for (int i = 0; i < found.size(); i++) {
            all.addAll(found.get(i));
            Node node = nodes.get(i);
            if (found.get(i).isEmpty() && Collections.disjoint(code(node), broken)) {
                correct.add(node);
            }
        }
        return all.list().isEmpty() ? directory : ResolvedRun.of(directory).with(correct, all.list());
    }

    /** The problems in the node's modules. Saved facts can be old, so a problem that needs them is a warning. */
    private List<Problem> problems(Node node, @Nullable SavedFacts saved) {
        List<Problem> found = problems(node, saved, withoutFacts);
        if (found.isEmpty() || saved == null || saved.equals(SavedFacts.NONE)) {
            return found;
        }
        Set<Problem> certain = new HashSet<>(problems(node, SavedFacts.NONE, new HashSet<>()));

        found.stream()
                .filter(problem -> !certain.contains(problem))
                .forEach(problem -> warn(
                        node.name(),
                        problem.withMessage(Messages.text("ModuleChecks.withSavedFacts", problem.message()))));
        return found.stream().filter(certain::contains).toList();
    }

    /** @param skipped receives the modules whose facts are not in {@code saved} */
    private List<Problem> problems(Node node, @Nullable SavedFacts saved, Set<String> skipped) {
        Problems found = new Problems();
        List<Desired> desired = new ArrayList<>();
        ModuleSupport support = ModuleSupport.of(node, node.os().orElse(null), of(node));
        found.addAll(support.errors(name -> true));
        Set<String> undeclared = new HashSet<>();
        for (NodeModule named : NodeModule.of(node)) {
            @Nullable LoadedModule loaded = modules.get(named.code());
            if (loaded != null && !support.isLeftOut(named.name()) && !support.isRefused(named.name())) {
                undeclared.add(named.name());
                LoadedModule module = ModuleFacts.of(loaded).withoutHost();
                Mapping configuration = node.config(named.name()).orElse(NOTHING);
                @Nullable OsFacts os = node.os().orElse(null);
                found.addAll(
                        os == null
                                ? onAnyOs(module, configuration, node)
                                : problems(module, configuration, node, os, saved, desired, skipped));
            }
        }
        found.addAll(Declarer.onceOnSharedNode(node, desired));
        if (complete && Collections.disjoint(code(node), broken)) {
            desired.forEach(module -> undeclared.remove(module.module()));
            found.addAll(together(desired, undeclared));
        }
        return found.list().stream()
                .map(problem -> problem.withNode(node.name()))
                .toList();
    }

    @SuppressWarnings("ReferenceEquality") // comparing the content would cost as much as the check
    private List<Problem> together(List<Desired> desired, Set<String> undeclared) {
        List<Desired> known = lastCorrect;
        if (known.size() == desired.size()
                && IntStream.range(0, known.size()).allMatch(i -> known.get(i) == desired.get(i))) {
            return List.of();
        }
        List<Problem> found = DeclarationChecks.check(desired, undeclared).problems();
        if (found.isEmpty() && undeclared.isEmpty()) {
            lastCorrect = desired;
        }
        return found;
    }

    /** The problems that do not depend on the OS: those that two very different systems have in common. */
    private List<Problem> onAnyOs(LoadedModule module, Mapping configuration, Node node) {
        List<Problem> certain = module.check(configuration);
        boolean dependsOnOs = certain.isEmpty() && workspace.data().dependsOnOs(module.name());
        if (!certain.isEmpty() || dependsOnOs && !module.isIncomplete()) {
            return certain;
        }
        Function<OsFacts, List<Problem>> on = os -> {
            List<Desired> desired = new ArrayList<>();
            List<Problem> found = problems(module, configuration, node, os, null, desired, new HashSet<>());
            return found.isEmpty() ? Declarer.onceOnSharedNode(node, desired) : found;
        };
        List<Problem> all = on.apply(STAND_INS.get(0)).stream()
                .filter(problem -> !dependsOnOs || problem.code() == ProblemCode.WORKSPACE_INCOMPLETE)
                .toList();
        return all.isEmpty()
                ? all
                : all.stream().filter(on.apply(STAND_INS.get(1))::contains).toList();
    }

    /** {@code node} without its host, and with any OS if its own is unknown. */
    static NodeContext withoutHost(Node node) {
        return Rendered.context(node, node.os().orElse(STAND_INS.get(0)));
    }

    /**
     * @param saved null to read no facts, and to leave out a module that asks its host
     * @param desired receives what the module declares
     */
    private List<Problem> problems(
            LoadedModule module,
            Mapping configuration,
            Node node,
            OsFacts os,
            @Nullable SavedFacts saved,
            List<Desired> desired,
            Set<String> skipped) {
        try {
            if (saved == null && ModuleFacts.of(module).hasFacts()) {
                module.probes(configuration, OfflineHost.unknown(Rendered.context(node, os)));
                return module.check(configuration);
            }
            SavedFacts facts = Objects.requireNonNullElse(saved, SavedFacts.NONE);
            List<String> key = List.of(module.name(), module.digest(), os.family());
            Result result = last.get(key);
            if (result == null
                    || !result.os().equals(os)
                    || !LastResults.same(result.configuration(), configuration)
                    || !result.reads().areSame(module.name(), result.node(), result.facts(), node, facts)) {
                result = declare(module, configuration, node, os, facts);
                last.put(key, result);
            }
            if (result.desired() == null
                    || ResolvedNode.of(node).hasUnknownFacts(module.name())
                    || (ModuleFacts.of(module).hasFacts()
                            && !facts.of(module).keySet().containsAll(result.needed()))) {
                skipped.add(module.name());
            }
            if (result.desired() != null) {
                result.warnings().forEach(warning -> warn(node.name(), warning));
                desired.add(result.desired());
            }
            return List.of();
        } catch (SuilException e) {
            return e.problems();
        }
    }

    /** The modules that {@link #check} could not declare in full, because they need facts of a host. */
    Set<String> withoutFacts() {
        return withoutFacts;
    }

    /**
     * Returns the module's desired state. Renders secrets with two different values, to detect declarations that depend
     * on a secret but must not.
     */
    private static Result declare(LoadedModule module, Mapping configuration, Node node, OsFacts os, SavedFacts facts) {
        AtomicBoolean secrets = new AtomicBoolean();
        NodeContext context = Rendered.context(node, os);
        Rendered shown = Rendered.of(module, configuration, context, facts, secret -> {
            secrets.set(true);
            return secret.digest();
        });
        Declarations open = built(shown);
        Rendered other =
                secrets.get() ? Rendered.of(module, configuration, context, facts, ModuleChecks::anotherDigest) : shown;
        Declarations closed = secrets.get() ? built(other) : open;
        Desired desired = open == null || closed == null
                ? null
                : Desired.of(module.name(), open, closed, module.isReady())
                        .withFixed(new FixedItems(module, configuration, context));
        return new Result(
                configuration,
                os,
                NodeReads.of(shown, other),
                node,
                facts,
                desired,
                desired == null ? List.of() : itemWarnings(desired),
                neededFacts(module, shown.reads()));
    }

    /** A ready module also asks for facts that only some of its keys need. Other modules ask on behalf of lookups. */
    private static Set<String> neededFacts(LoadedModule module, RecordedReads reads) {
        return module.isReady() && !reads.mayHoldUnknown()
                ? Set.of()
                : reads.questions().keySet();
    }

    /** What each host gets, as far as its type could build it. */
    private static @Nullable Declarations built(Rendered rendered) {
        SuilException.throwIfAny(rendered.problems());
        Declarations all = rendered.declarations();
        return all == null || !rendered.reads().metUnknown()
                ? all
                : new Declarations(rendered.built(), all.handlers(), all.rollsBack()).with(all.joinedLines());
    }

    private static String anotherDigest(Secret secret) {
        String hex = secret.digest().substring(secret.digest().indexOf(':') + 1);
        return "sha256:" + new StringBuilder(hex).reverse();
    }
}
