package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.validate.mistakes.IgnoredFiles.Reach;
import dev.suil.internal.workspace.OsCache;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files, modules, keys and labels that seem to be meant for some nodes, but have no effect. Runs, pruning and
 * {@code validate} differ only in its {@link Reach}. {@link ModuleMistakes} adds what only the code of modules shows.
 */
public final class MistakeSearch {

    /** A larger run does not look into the facts folder of each node. */
    private static final int MOST_FACTS_FOLDERS = 300;

    /** The order in which {@code validate} lists them, before all others. */
    private static final List<ProblemCode> ORDER =
            List.of(ProblemCode.MODULE_DATA_ONLY, ProblemCode.WORKSPACE_UNUSED_KEY, ProblemCode.WORKSPACE_UNUSED_FILE);

    /**
     * What is known once all modules are loaded.
     *
     * @param modules those that have code, not only data
     * @param nix whether the data is passed to Nix, which may read any key
     */
    public record Code(Set<String> modules, boolean nix) {}

    private final WorkspaceData data;
    private final ResolvedRun directory;
    private final Reach reach;
    private final @Nullable Code code;
    private final List<Mistake> found = new ArrayList<>();

    private MistakeSearch(ResolvedRun directory, Reach reach, @Nullable Code code) {
        this.data = Objects.requireNonNull(directory.workspace());
        this.directory = directory;
        this.reach = reach;
        this.code = code;
    }

    public static List<Mistake> ofRun(ResolvedRun directory) {
        return new MistakeSearch(directory, Reach.RUN, null)
                .find(directory.run(), directory.loaded(), directory.nodes());
    }

    /** The mistakes of one node of the run, as it is on its host's OS. It finds more of the weaker signs than a run does. */
    public static List<Mistake> ofNode(ResolvedRun directory, Node node) {
        return new MistakeSearch(directory, Reach.REMOVAL, null)
                .find(Run.node(node.name()), List.of(directory.loaded(node)), List.of(node));
    }

    /** Also finds what concerns no node. {@code directory} has all nodes of the workspace. */
    public static List<Mistake> everywhere(ResolvedRun directory, Code code) {
        return new MistakeSearch(directory, Reach.WORKSPACE, code)
                .find(Run.all(), directory.loaded(), directory.nodes()).stream()
                        .sorted(Comparator.comparingInt(
                                one -> rank(one.problem().code())))
                        .toList();
    }

    private static int rank(ProblemCode code) {
        return ORDER.contains(code) ? ORDER.indexOf(code) : ORDER.size();
    }

    private List<Mistake> find(Run run, List<LoadedNode> nodes, List<Node> resolved) {
        data.modules().homes().warnings().forEach(warning -> found.add(Mistake.warning(warning)));
        found.addAll(data.common().hierarchy().mistakes());
        // A wrong hierarchy would make correct files look misplaced.
        boolean refused =
                !found.isEmpty() && new NotATypo(data).settle(found).stream().anyMatch(Mistake::refused);
        if (!refused && (!nodes.isEmpty() || reach == Reach.WORKSPACE)) {
            inNodes(run, nodes);
            inLookups(run, nodes, new LookupTypos(data, directory, resolved));
        }
        return found.isEmpty() ? found : new NotATypo(data).settle(found);
    }

    private void inNodes(Run run, List<LoadedNode> nodes) {
        boolean warns = reach != Reach.RUN
                || nodes.stream().anyMatch(node -> !node.merged().idle().isEmpty())
                        && !data.otherReaders().isSlowFor(run);
        IdleValues idle = new IdleValues(data);
        for (LoadedNode node : nodes) {
            node.merged().warnings().forEach(warning -> found.add(Mistake.warning(warning.withNode(node.name()))));
            found.addAll(idle.of(node, warns));
            BackupCopies.ofNode(data, node).ifPresent(found::add);
        }
        RunValues values = new RunValues(nodes, data.common().hierarchy().patterns(), reach == Reach.WORKSPACE);
        MeantLayers layers = new MeantLayers(data, values, role -> run.isAll() || role.equals(run.role()));
        IgnoredFiles files = new IgnoredFiles(data, run, values, layers, reach);
        IgnoredKeys keys = new IgnoredKeys(data, reach == Reach.RUN ? run : Run.all(), nodes, files.shared(), code);
        LabelTypos labels = labels(nodes);
        found.addAll(new TopLevelSlips(data, nodes, directory.overrides(), null).mistakes());
        found.addAll(keys.misspelt());
        found.addAll(files.mistakes(labels));
        found.addAll(labels.inPhases());
        found.addAll(ImpossibleValues.inPhases(data));
        savedSystems(nodes, reach == Reach.WORKSPACE || nodes.size() <= MOST_FACTS_FOLDERS);
        found.addAll(new IgnoredModules(data, run, values, code).of(nodes));
        found.addAll(keys.others());
        if (!directory.overrides().isEmpty()) {
            new OverrideWarnings(data.nodeLayers(), nodes)
                    .find(directory.overrides(), keys::isUsed)
                    .forEach(warning -> found.add(Mistake.warning(warning)));
        }
    }

    /** A slip on a node outside the run counts if it changes what a lookup finds there. */
    private void inLookups(Run run, List<LoadedNode> nodes, LookupTypos lookups) {
        found.addAll(lookups.mistakes());
        if (!lookups.searchesOthers()
                || reach != Reach.RUN
                || run.isAll() && nodes.size() == directory.seen().size()) {
            return;
        }
        Set<String> own = nodes.stream().map(LoadedNode::name).collect(Collectors.toSet());
        List<LoadedNode> others = lookups.searched().stream()
                .filter(node -> !own.contains(node.name()))
                .toList();
        boolean wide = directory.searchesWorkspace();
        if (others.isEmpty() && !wide) {
            return;
        }
        RunValues values = new RunValues(others, data.common().hierarchy().patterns(), false);
        MeantLayers layers = new MeantLayers(data, values, role -> wide && lookups.wouldSearch(role));
        Set<String> known = found.stream()
                .filter(Mistake::refused)
                .map(one -> String.valueOf(one.problem().place()))
                .collect(Collectors.toSet());
        Stream.of(
                        new TopLevelSlips(data, others, List.of(), null).mistakes(),
                        new IgnoredFiles(data, Run.all(), values, layers, reach).mistakes(labels(others)),
                        new IgnoredModules(data, run, values, null).of(others))
                .flatMap(List::stream)
                .filter(slip -> !known.contains(String.valueOf(slip.problem().place())))
                .forEach(slip -> lookups.through(slip).ifPresent(found::add));
    }

    private LabelTypos labels(List<LoadedNode> nodes) {
        return new LabelTypos(data, nodes.stream().map(LoadedNode::name).toList());
    }

    private void savedSystems(List<LoadedNode> nodes, boolean folders) {
        WorkspaceFiles files = data.layers().files();
        for (LoadedNode node : nodes) {
            OsFacts os = node.os();
            if (os != null && folders) {
                files.hidden(OsCache.file(node.name())).map(Mistake::warning).ifPresent(found::add);
            }
            if (os != null && !data.surroundings().sources().isEmpty()) {
                OsCache.overridden(files, node.name(), os).map(Mistake::warning).ifPresent(found::add);
            }
        }
    }
}
