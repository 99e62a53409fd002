package dev.suil.internal.module.declare;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.ModuleSupport;
import dev.suil.internal.module.ModuleTemplates;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.StandInSecrets;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.FormatTwoItems;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.secret.Masking;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.prepared.PreparedResource;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the code of a node's modules to get their declarations. */
public final class Declarer {

    private static final Mapping NOTHING = new Mapping(Entries.empty(), Origin.file(""));

    private final Map<String, LoadedModule> modules;
    private final AppliedModules only;
    private final Consumer<List<Problem>> refuse;
    private final UnaryOperator<PreparedResource> building;
    private final boolean afterUpgrade;

    /**
     * @param modules the module code, by name; some modules have none
     * @param only the modules to include; empty for all
     */
    public Declarer(Map<String, LoadedModule> modules, Set<String> only) {
        this(modules, new AppliedModules(Run.all(), only));
    }

    public Declarer(Map<String, LoadedModule> modules, AppliedModules only) {
        this(modules, only, SuilException::throwIfAny, resource -> resource, false);
    }

    private Declarer(
            Map<String, LoadedModule> modules,
            AppliedModules only,
            Consumer<List<Problem>> refuse,
            UnaryOperator<PreparedResource> building,
            boolean afterUpgrade) {
        this.afterUpgrade = afterUpgrade;
        this.modules = modules;
        this.only = only;
        this.refuse = refuse;
        this.building = building;
    }

    /** Returns a copy that leaves out modules with problems and passes the problems to {@code report}. */
    public Declarer reporting(Consumer<List<Problem>> report) {
        return new Declarer(modules, only, report, building, afterUpgrade);
    }

    /** Returns a copy that replaces each resource that is not built yet with the result of {@code built}. */
    public Declarer with(UnaryOperator<PreparedResource> built) {
        return new Declarer(modules, only, refuse, built, afterUpgrade);
    }

    /**
     * Returns a copy in which each module assumes its {@code facts}, so it can declare resources before the node is
     * read.
     */
    public Declarer assuming(Map<String, Map<String, @Nullable Object>> facts) {
        Map<String, LoadedModule> assuming = new HashMap<>();
        modules.forEach((code, module) ->
                assuming.put(code, ModuleFacts.of(module).assuming(facts.getOrDefault(module.name(), Map.of()))));
        return new Declarer(assuming, only, refuse, building, afterUpgrade);
    }

    /** Returns a copy {@link ModuleFacts#withLateFacts with late facts}. */
    public Declarer withLateFacts(Facts start) {
        Map<String, LoadedModule> late = new HashMap<>();
        modules.forEach((code, module) -> late.put(code, ModuleFacts.of(module).withLateFacts(start)));
        return new Declarer(late, only, refuse, building, afterUpgrade);
    }

    /** Returns a copy that adds the {@link FormatTwoItems} to each module if {@code needed}. */
    public Declarer afterUpgrade(boolean needed) {
        return new Declarer(modules, only, refuse, building, needed);
    }

    /** Passes the values of the secret facts of all modules to {@code masks}. */
    public void maskSecretFacts(Node node, NodeContext context, Masking masks) {
        each(
                node,
                context,
                module -> ModuleFacts.of(module)
                        .secretFacts(config(node, module.name()), context)
                        .forEach(masks::mask));
    }

    /** The facts that the modules of {@code node} use by name, for each module. */
    public Map<String, Map<String, @Nullable Object>> facts(Node node, NodeContext context) {
        Map<String, Map<String, @Nullable Object>> facts = new LinkedHashMap<>();
        each(node, context, module -> {
            Map<String, @Nullable Object> named = ModuleFacts.of(module).facts(config(node, module.name()), context);
            if (!named.isEmpty()) {
                facts.put(module.name(), named);
            }
        });
        return facts;
    }

    /** The modules of {@code node} that are included in the run and have code, in run order. */
    public List<LoadedModule> touched(Node node) {
        return NodeModule.of(node).stream()
                .filter(module -> isTouched(module.name()))
                .flatMap(module -> Stream.ofNullable(modules.get(module.code())))
                .toList();
    }

    /** The code of a module of {@code node}, whether the run includes it or not. */
    public Optional<LoadedModule> code(Node node, String module) {
        return NodeModule.of(node).stream()
                .filter(one -> one.name().equals(module))
                .findFirst()
                .map(one -> modules.get(one.code()));
    }

    /** Whether the run includes all modules. */
    public boolean isWhole() {
        return only.isWhole();
    }

    public boolean isTouched(String module) {
        return only.contains(module);
    }

    /** The secrets in the data and in the files of all modules of {@code node}, also of those that the run leaves out. */
    public List<Secrets.Use> allSecrets(Node node) {
        List<Secrets.Use> uses = new ArrayList<>();
        node.moduleNames()
                .forEach(name -> uses.addAll(Secrets.find(node.name(), config(node, name), KeyPath.of(name))));
        all(node).forEach(module -> uses.addAll(ModuleValues.of(module).ownSecrets()));
        return uses;
    }

    /** Whether a module has a secret in its data, its files or its facts. */
    public static boolean hasSecret(Node node, LoadedModule module) {
        return !ModuleValues.of(module).ownSecrets().isEmpty()
                || ModuleFacts.of(module).hasSecretFacts()
                || !Secrets.find(node.name(), config(node, module.name()), KeyPath.ROOT)
                        .isEmpty();
    }

    /** The modules of {@code node} that have code, whether the run includes them or not. */
    public List<LoadedModule> all(Node node) {
        return NodeModule.of(node).stream()
                .flatMap(module -> Stream.ofNullable(modules.get(module.code())))
                .toList();
    }

    /** The secrets needed to apply {@code node}. */
    public List<Secrets.Use> secrets(Node node) {
        List<Secrets.Use> uses = new ArrayList<>();
        for (LoadedModule module : touched(node)) {
            if (!module.isOnlyPrepared()) {
                uses.addAll(Secrets.find(node.name(), config(node, module.name()), KeyPath.of(module.name())));
                uses.addAll(ModuleValues.of(module).ownSecrets());
            }
        }
        return uses;
    }

    /**
     * The facts that the modules of {@code node} need before they can declare resources.
     *
     * @throws SuilException with the problems found in all modules
     */
    public Set<Fact<?, ?>> probes(Node node, NodeContext context) {
        Set<Fact<?, ?>> probes = new LinkedHashSet<>();
        each(node, context, module -> probes.addAll(probes(module, node, context)));
        return probes;
    }

    /**
     * The declarations of all modules of {@code node} that have code, except modules whose probes {@code context} does
     * not answer.
     *
     * @param reveal returns the value of a secret for the private rendering. If null, a stand-in is used that only
     *     differs from the public rendering: this reveals which resources contain secrets, and needs no key
     * @param force true to plan operations as if the state were unknown
     * @throws SuilException with the problems found in all modules
     */
    public List<Desired> declare(
            Node node, NodeContext context, @Nullable Function<Secret, String> reveal, boolean force) {
        List<Desired> desired = new ArrayList<>();
        Set<String> undeclared = each(node, context, module -> {
            // The reads of a resource go to the host, which must never get an unknown value.
            boolean known = !ResolvedNode.of(node).hasUnknownFacts(module.name()) || module.isOnlyPrepared();
            if (known && probes(module, node, context).stream().allMatch(context.facts()::has)) {
                boolean touched = isTouched(module.name());
                Function<Secret, String> how = reveal == null ? StandInSecrets::otherDigest : reveal;
                Desired now = declare(module, node, context, touched ? how : null, force);
                Desired declared = touched && afterUpgrade
                        ? withFormatTwo(now, module, earlier -> declare(earlier, node, context, how, force))
                        : now;
                desired.add((touched || reveal == null
                                ? declared
                                : withSecretsMarked(
                                        declared,
                                        () -> declare(module, node, context, StandInSecrets::otherDigest, force)))
                        .with(touched, force)
                        .withFixed(new FixedItems(module, config(node, module.name()), context)));
            }
        });
        if (reveal != null && !isWhole()) {
            each(
                    node,
                    context,
                    module ->
                            revealHandlers(module, desired, reveal, how -> declare(module, node, context, how, force)));
        }
        refuse.accept(onceOnSharedNode(node, desired));
        desired.forEach(module -> undeclared.remove(module.module()));
        DeclarationChecks.Checked checked = DeclarationChecks.check(desired, undeclared);
        refuse.accept(Stream.concat(
                        checked.problems().stream(),
                        only.hasJob() ? DeclarationChecks.undoneEdits(desired).stream() : Stream.empty())
                .map(problem -> problem.withNode(node.name()))
                .toList());
        return checked.modules();
    }

    private static Desired withFormatTwo(Desired now, LoadedModule module, Function<LoadedModule, Desired> declare) {
        try {
            return ModuleTemplates.of(module)
                    .inFormatTwo()
                    .map(declare)
                    .map(earlier -> FormatTwoItems.into(now, earlier))
                    .orElse(now);
        } catch (SuilException e) {
            return now; // no earlier release can have applied this module
        }
    }

    /** A module that the run leaves out is not decrypted, but the run must know which shared objects hold its secrets. */
    private static Desired withSecretsMarked(Desired open, Supplier<Desired> withStandIns) {
        try {
            return open.with(withStandIns.get().resources(), open.handlers());
        } catch (SuilException | BadResource e) {
            return open; // a run that applies the module reports it
        }
    }

    /** A {@code once} item runs once in each environment, so a node that is in several cannot have one. */
    public static List<Problem> onceOnSharedNode(Node node, List<Desired> desired) {
        Environments environments = ResolvedNode.of(node).environments();
        if (!environments.isShared()) {
            return List.of();
        }
        return desired.stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> item.declared().once())
                .map(item -> ItemProblem.at(
                                item.declared().place(), Messages.text("Declarer.onceOnSharedNode", environments))
                        .withNode(node.name())
                        .withHint(Messages.text("Declarer.onceOnSharedNodeHint")))
                .toList();
    }

    /** A module that the run leaves out is decrypted only if the run notifies one of its handlers with a secret. */
    private void revealHandlers(
            LoadedModule module,
            List<Desired> all,
            Function<Secret, String> reveal,
            Function<Function<Secret, String>, Desired> declare) {
        int position = all.stream().map(Desired::module).toList().indexOf(module.name());
        if (position < 0 || isTouched(module.name())) {
            return;
        }
        Map<String, DeclaredResource> notifying = new LinkedHashMap<>();
        all.stream()
                .filter(Desired::touched)
                .flatMap(other -> other.resources().stream().map(Desired.Item::declared))
                .forEach(item -> item.notifies()
                        .forEach(notify -> HandlerRef.parse(notify)
                                .filter(handler -> handler.module().equals(module.name()))
                                .ifPresent(handler -> notifying.putIfAbsent(handler.name(), item))));
        if (notifying.isEmpty()) {
            return;
        }
        for (Map.Entry<String, Desired.Handler> handler :
                declare.apply(StandInSecrets::otherDigest).handlers().entrySet()) {
            DeclaredResource item = notifying.get(handler.getKey());
            if (item != null && handler.getValue().hasSecret()) {
                Desired open = all.get(position);
                try {
                    all.set(
                            position,
                            open.with(open.resources(), declare.apply(reveal).handlers()));
                    return;
                } catch (SecretException e) {
                    throw new SuilException(List.of(Problem.of(
                                    e.code().orElse(ProblemCode.SECRET_NO_KEY),
                                    item.place(),
                                    Messages.text(
                                            "Declarer.handlerHasSecret",
                                            module.name(),
                                            handler.getKey(),
                                            e.getMessage()))
                            .withHint(Messages.text("Secrets.noKeyHint"))));
                }
            }
        }
    }

    /** Calls {@code action} for each module that has code and can run on the node's OS. Returns their names. */
    private Set<String> each(Node node, NodeContext context, Consumer<LoadedModule> action) {
        List<LoadedModule> all = all(node);
        ModuleSupport support = ModuleSupport.of(node, context.os(), all);
        List<Problem> problems = new ArrayList<>(support.errors(this::isTouched));
        Set<String> names = new HashSet<>();
        for (LoadedModule module : all) {
            if (support.isLeftOut(module.name()) || (support.isRefused(module.name()) && isTouched(module.name()))) {
                continue;
            }
            names.add(module.name());
            try {
                if (ResolvedNode.of(node).hasUnknownFacts(module.name())) {
                    ModuleFacts.of(module)
                            .withKnownQuestions(config(node, module.name()), context)
                            .ifPresent(action);
                } else {
                    action.accept(module);
                }
            } catch (SuilException e) {
                e.problems().forEach(problem -> problems.add(problem.withNode(node.name())));
            }
        }
        refuse.accept(problems);
        return names;
    }

    private static Set<Fact<?, ?>> probes(LoadedModule module, Node node, NodeContext context) {
        return module.probes(config(node, module.name()), context);
    }

    /** @param reveal null to use the public rendering as the private one too */
    private Desired declare(
            LoadedModule module,
            Node node,
            NodeContext context,
            @Nullable Function<Secret, String> reveal,
            boolean force) {
        Mapping config = config(node, module.name());

        Declarations shown =
                module.declare(config, Secret::digest, context, force).withPrepared(building);
        if (reveal == null
                || module.isOnlyPrepared()
                || ModuleValues.of(module).ownSecrets().isEmpty()
                        && ModuleFacts.of(module).secretFacts(config, context).isEmpty()
                        && Secrets.find(node.name(), config, KeyPath.ROOT).isEmpty()) {
            return Desired.of(module.name(), shown, shown, module.isReady());
        }
        return Desired.of(
                module.name(),
                shown,
                module.declare(config, reveal, context, force).withPrepared(building),
                module.isReady());
    }

    private static Mapping config(Node node, String module) {
        return node.config(module).orElse(NOTHING);
    }
}
