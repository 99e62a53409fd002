package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.resolve.merge.IdleValue;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Overrides;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.reads.PathUse;
import dev.suil.internal.types.access.FieldAccess;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.OsCache;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Judges the values of higher layers that take nothing away although they seem to, or that are empty by accident. */
final class IdleValues {

    /** The lists of a ready module that name the clients who may connect. */
    private static final Set<String> OF_CLIENTS = Set.of("allow", "from");

    private final WorkspaceData data;
    private final Set<Origin> judged = new HashSet<>();
    private final Lazy<List<LoadedNode>> everyNode;

    IdleValues(WorkspaceData data) {
        this.data = data;
        this.everyNode = new Lazy<>(() -> data.nodeNames().stream()
                .filter(Names::isNode)
                .map(name -> data.load(name, Map.of()))
                .toList());
    }

    /**
     * The mistakes that the data alone shows.
     *
     * @param warns whether a warning may read all nodes
     */
    List<Mistake> of(LoadedNode node, boolean warns) {
        List<Mistake> found = new ArrayList<>();
        for (IdleValue idle : node.merged().idle()) {
            boolean deletes = idle.kind() == IdleValue.Kind.DELETE || idle.kind() == IdleValue.Kind.DELETE_COMPUTED;
            if (deletes && judged.add(idle.place())) {
                Optional.of(deletion(idle))
                        .filter(mistake -> mistake.refused() || warns || isOfOneNode(idle, node))
                        .filter(any -> deletesNowhere(idle, node))
                        .ifPresent(mistake -> found.add(mistake.withNode(node.name())));
            } else if (idle.kind() == IdleValue.Kind.EMPTY_LIST && keepsItems(idle, node) && judged.add(idle.place())) {
                found.add(emptyList(idle, false).withNode(node.name()));
            }
        }
        return found;
    }

    private static Mistake deletion(IdleValue idle) {
        boolean computed = idle.kind() == IdleValue.Kind.DELETE_COMPUTED && idle.meant() == null;
        Problem problem = Problem.of(
                        ProblemCode.MERGE_NOTHING_DELETED,
                        idle.place(),
                        computed ? Messages.text("IdleValues.computed") : Messages.text("IdleValues.nothingToDelete"))
                .withPath(idle.path())
                .withHint(
                        idle.meant() != null
                                ? Messages.text("Suggest.didYouMean", idle.meant())
                                : computed
                                        ? Messages.text("IdleValues.computedHint")
                                        : Messages.text("IdleValues.nothingToDeleteHint"));
        return Mistake.of(problem, computed || idle.meant() != null, idle.name());
    }

    private boolean isOfOneNode(IdleValue idle, LoadedNode node) {
        String file = YamlFiles.asYaml(idle.place().file());
        return file.equals(data.nodeFile(node.name())) || file.startsWith(Overrides.SOURCE);
    }

    /** A layer that several nodes share may delete what only some of them have, or what only one OS has. */
    private boolean deletesNowhere(IdleValue idle, LoadedNode node) {
        return !UsedKeys.isForOthers(idle.place())
                && (isOfOneNode(idle, node) ? Stream.of(node) : withLayer(idle, node))
                        .allMatch(other -> !(other.provisional()
                                        && data.dependsOnOs(
                                                idle.path().segments().get(0)))
                                && other.merged().idle().stream()
                                        .anyMatch(one -> one.place().equals(idle.place())));
    }

    private Stream<LoadedNode> withLayer(IdleValue idle, LoadedNode node) {
        String file = YamlFiles.asYaml(idle.place().file());
        return everyNode.get().stream()
                .map(other -> other.name().equals(node.name()) ? node : other)
                .filter(other -> data.nodeLayers().found(other.files()).stream()
                        .anyMatch(layer -> layer.file().equals(file)));
    }

    /** The defaults of a module have {@code []} only to show the key. A still higher layer may have replaced the list. */
    private static boolean keepsItems(IdleValue idle, LoadedNode node) {
        Written now = Contents.at(node.data(), idle.path());
        Written below = Objects.requireNonNull(idle.below());
        return !idle.place().file().startsWith("modules/")
                && !UsedKeys.isForOthers(idle.place())
                && (now == null
                        ? idle.path().segments().size() > 2
                        : now.origin().equals(below.origin()))
                && (now != null || Contents.at(node.data(), parent(idle.path())) == null);
    }

    private static KeyPath parent(KeyPath path) {
        return new KeyPath(path.segments().subList(0, path.segments().size() - 1));
    }

    private static Mistake emptyList(IdleValue idle, boolean access) {
        Problem problem = Problem.of(
                        ProblemCode.MERGE_NOTHING_DELETED,
                        idle.place(),
                        access ? Messages.text("IdleValues.accessStays") : Messages.text("IdleValues.emptyList"))
                .withPath(idle.path())
                .withOther(Contents.items(Objects.requireNonNull(idle.below()))
                        .get(0)
                        .origin())
                .withHint(Messages.text("IdleValues.emptyListHint"));
        return Mistake.of(problem, access);
    }

    /** The mistakes that only the code of the node's {@code modules} shows. */
    List<Mistake> of(ResolvedRun directory, LoadedNode loaded, Node node, List<LoadedModule> modules) {
        List<Mistake> found = new ArrayList<>();
        for (IdleValue idle : loaded.merged().idle()) {
            Optional<LoadedModule> owner = modules.stream()
                    .filter(module ->
                            module.name().equals(idle.path().segments().get(0)))
                    .findFirst();
            if (idle.kind() == IdleValue.Kind.NO_VALUE && owner.isPresent()) {
                noValue(idle, node, owner.get())
                        .filter(any -> judged.add(idle.place()))
                        .ifPresent(found::add);
            } else if (idle.kind() == IdleValue.Kind.EMPTY_LIST
                    && keepsItems(idle, loaded)
                    && judged.add(idle.place())
                    && (owner.filter(LoadedModule::isReady).isPresent() && OF_CLIENTS.contains(idle.name())
                            || givesAccess(directory, idle, node, modules))) {
                found.add(emptyList(idle, true));
            }
        }
        return found;
    }

    /** An empty value is meant if the module tests it. */
    private static Optional<Mistake> noValue(IdleValue idle, Node node, LoadedModule module) {
        List<String> keys =
                idle.path().segments().subList(1, idle.path().segments().size());
        List<PathUse> uses = ModuleValues.of(module).uses().stream()
                .filter(use -> use.isOf(keys))
                .toList();
        if (uses.isEmpty()
                || uses.stream().anyMatch(use -> use.is(PathUse.Mark.TESTED))
                || node.get(idle.path())
                        .filter(value -> value.origin().equals(idle.place()))
                        .isEmpty()) {
            return Optional.empty();
        }
        Problem problem = Problem.of(
                        ProblemCode.MODULE_CONFIG, idle.place(), Messages.text("IdleValues.noValue", module.name()))
                .withPath(idle.path())
                .withOther(Objects.requireNonNull(idle.below()).origin())
                .withHint(Messages.text("IdleValues.noValueHint"));
        return Optional.of(Mistake.of(problem, true));
    }

    /** Whether the node would get other access if the list were empty. */
    private static boolean givesAccess(ResolvedRun directory, IdleValue idle, Node node, List<LoadedModule> modules) {
        return node.get(idle.path()).isPresent()
                && directory
                        .replacing(node, idle.path(), new Sequence(List.of(), idle.place()))
                        .filter(emptied -> modules.stream()
                                .anyMatch(module -> !node.config(module.name()).equals(emptied.config(module.name()))
                                        && !access(node, module).equals(access(emptied, module))))
                        .isPresent();
    }

    private static List<String> access(Node node, LoadedModule module) {
        NodeContext host = new NodeContext(node.name(), node.role(), node.os().orElse(OsCache.ASSUMED), Map.of())
                .labelled(node.labels());
        Mapping configuration = node.config(module.name()).orElse(new Mapping(Entries.empty(), Origin.file("")));
        try {
            return module.declare(configuration, Secret::digest, OfflineHost.unknown(host), false).resources().stream()
                    .filter(one -> FieldAccess.decidesAccess(one.resource().id(), one.fields()))
                    .map(one -> one.resource().id() + " " + new TreeMap<>(one.fields()))
                    .toList();
        } catch (SuilException e) {
            return List.of();
        }
    }
}
