package dev.suil.cli.completion;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace.ModuleName;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The names in a workspace and its records. Reads only what each answer needs. Errors are ignored, because a shell asks
 * for the names while the user types.
 */
public final class WorkspaceNames {

    /** The maximum number of nodes whose keys are read. */
    private static final int NODES = 5;

    private final Path folder;
    private final Supplier<OpenWorkspace> workspace;

    /**
     * A key of a mapping, or a position in a list.
     *
     * @param text as written in a dotted path
     * @param goesOn whether it has nested keys
     */
    public record Key(String text, boolean goesOn) {}

    public WorkspaceNames(Path folder, Supplier<OpenWorkspace> workspace) {
        this.folder = folder;
        this.workspace = workspace;
    }

    public List<String> roles() {
        return known(() -> workspace.get().roles());
    }

    public List<String> nodes() {
        return known(() -> WorkspaceFacade.layered(workspace.get()).nodeNames());
    }

    public List<String> modules() {
        return known(() -> WorkspaceFacade.layered(workspace.get()).modules().stream()
                .map(ModuleName::name)
                .sorted()
                .toList());
    }

    public List<String> phases() {
        // Every run lists all phases, so one node is enough.
        return known(() -> nodes().stream()
                .limit(1)
                .flatMap(node ->
                        WorkspaceFacade.layered(workspace.get())
                                .resolveForReading(Run.node(node), KeyPath.ROOT)
                                .phases()
                                .stream())
                .map(Directory.Phase::name)
                .toList());
    }

    /** The names of recorded runs, newest first. */
    public List<String> runs() {
        return known(
                () -> PastRuns.of(folder).list().stream().map(PastRun::name).toList());
    }

    public List<String> exports() {
        return known(() ->
                List.copyOf(WorkspaceFacade.layered(workspace.get()).exports().keySet()));
    }

    /**
     * The keys under a path in the data of the selected nodes.
     *
     * @param role the role to select, if {@code node} is empty; every node if both are empty
     * @param parent a dotted path; empty for the top level
     */
    public List<Key> keys(Optional<String> role, Optional<String> node, String parent) {
        return known(() -> {
            OpenWorkspace open = workspace.get();
            Map<String, Boolean> keys = new LinkedHashMap<>();
            for (String name : node.map(List::of).orElseGet(() -> some(open, role))) {
                for (Node resolved : open.resolveProvisionally(Run.node(name)).nodes()) {
                    below(resolved, parent).forEach(key -> keys.merge(key.text(), key.goesOn(), Boolean::logicalOr));
                }
            }
            return keys.entrySet().stream()
                    .map(key -> new Key(key.getKey(), key.getValue()))
                    .toList();
        });
    }

    /** One node of the role, or one node of each role. */
    private static List<String> some(OpenWorkspace open, Optional<String> role) {
        Map<String, String> first = new LinkedHashMap<>();
        WorkspaceFacade.layered(open).nodes().roles().forEach((node, itsRole) -> {
            if (role.isEmpty() || role.get().equals(itsRole)) {
                first.putIfAbsent(itsRole, node);
            }
        });
        return first.values().stream().limit(NODES).toList();
    }

    private static List<Key> below(Node node, String parent) {
        List<Key> keys = new ArrayList<>();
        if (parent.isEmpty()) {
            keys.add(new Key("deployment", goesOn(node.deployment())));
            add(node.config(), keys);
        } else {
            KeyPath.parse(parent).flatMap(node::get).ifPresent(value -> add(value, keys));
        }
        return keys;
    }

    private static void add(Value value, List<Key> keys) {
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                keys.add(new Key(
                        KeyPath.of(mapping.entries().key(i)).toString(),
                        goesOn(mapping.entries().value(i))));
            }
        } else if (value instanceof Sequence list) {
            IntStream.range(0, list.items().size())
                    .forEach(i -> keys.add(
                            new Key(Integer.toString(i), goesOn(list.items().get(i)))));
        }
    }

    private static boolean goesOn(Value value) {
        return (value instanceof Mapping mapping && mapping.entries().size() > 0)
                || (value instanceof Sequence list && !list.items().isEmpty());
    }

    private static <T> List<T> known(Supplier<List<T>> names) {
        try {
            return names.get();
        } catch (SuilException e) {
            return List.of();
        }
    }
}
