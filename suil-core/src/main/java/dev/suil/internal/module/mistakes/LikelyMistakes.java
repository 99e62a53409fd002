package dev.suil.internal.module.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.resolve.NodeMistakes;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.EarlierFiles;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mistakes in the input of a node that can explain why a thing is no longer declared. Reads nothing before it
 * is first asked.
 */
public final class LikelyMistakes {

    private final Directory directory;
    private final Node node;
    private final Map<String, LoadedModule> modules = new LinkedHashMap<>();
    private @Nullable NodeMistakes inFiles;

    public LikelyMistakes(Directory directory, Declarer declarer, Node node) {
        this.directory = directory;
        this.node = node;
        declarer.touched(node).forEach(module -> modules.put(module.name(), module));
    }

    /**
     * Returns a mistake, with its place, that can hide something that {@code module} declared before. The node need not
     * have that module any more.
     */
    public Optional<String> hiding(String module) {
        return hiding(module, EarlierFiles.UNKNOWN);
    }

    /** @param earlier the files from which the host last got that thing */
    public Optional<String> hiding(String module, EarlierFiles earlier) {
        return Optional.ofNullable(modules.get(module))
                .flatMap(loaded -> inCode(loaded, earlier))
                .or(() -> inConfiguration(module))
                .or(() -> new LookupTypos(directory)
                        .of(node, ResolvedNode.of(node).lookups(module)).stream()
                                .map(typo -> typo.place() + ": " + typo.message())
                                .findFirst())
                .or(() -> inFiles(module, earlier));
    }

    private Optional<String> inCode(LoadedModule module, EarlierFiles earlier) {
        return module.likelyMistake(earlier)
                .or(() -> ImpossibleValues.of(module, ResolvedRun.of(directory).workspace()).stream()
                        .map(problem -> problem.place() + ": " + problem.message())
                        .findFirst());
    }



    private Optional<String> inConfiguration(String module) {
        UnreadKeys unread = new UnreadKeys(directory, true);
        for (LoadedModule owner : modules.values()) {
            for (UnreadKeys.Key key : unread.of(node, owner)) {
                if (owner.name().equals(module) && key.meant().isPresent()) {
                    return Optional.of(Messages.text(
                            "NodeMistakes.misspelt",
                            key.place(),
                            key.name(),
                            key.meant().get()));
                } else if (isIndented(key, module) || owner.name().equals(module) && key.isMisplaced(owner.reads())) {
                    return Optional.of(Messages.text("NodeMistakes.unused", key.place(), key.name()));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the settings of {@code module}, or the list with its name, have slipped below another module. */
    private boolean isIndented(UnreadKeys.Key key, String module) {
        return key.name().equals(node.moduleNames().contains(module) ? module : "modules");
    }

    private Optional<String> inFiles(String module, EarlierFiles earlier) {
        WorkspaceData data = ResolvedRun.of(directory).workspace();
        if (inFiles == null && data != null) {
            inFiles = new NodeMistakes(data, node, directory.warnings(), this::hasKey);
        }
        return inFiles == null ? Optional.empty() : inFiles.hiding(module, earlier);
    }

    private boolean hasKey(String module, String key) {
        LoadedModule loaded = modules.get(module);
        return loaded != null && loaded.knows(key)
                || node.config(module)
                        .filter(config -> config.entries().has(key))
                        .isPresent();
    }
}
