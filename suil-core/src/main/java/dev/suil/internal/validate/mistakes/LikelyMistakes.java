package dev.suil.internal.validate.mistakes;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.module.declare.Declarer;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mistakes in the input of a node that can explain why an object is no longer declared. Reads nothing before it
 * is first asked.
 */
public final class LikelyMistakes implements PlanScope.Mistakes {

    private final Directory directory;
    private final Node node;
    private final Map<String, LoadedModule> modules = new LinkedHashMap<>();
    private @Nullable NodeMistakes inFiles;

    public LikelyMistakes(Directory directory, Declarer declarer, Node node) {
        this.directory = directory;
        this.node = node;
        declarer.touched(node).forEach(module -> modules.put(module.name(), module));
    }

    @Override
    public Optional<String> hiding(String module, EarlierFiles earlier) {
        WorkspaceData data = ResolvedRun.of(directory).workspace();
        Optional<LoadedModule> loaded = Optional.ofNullable(modules.get(module));
        Optional<String> inCode = loaded.flatMap(code -> ModuleWarnings.of(code).likelyMistake(earlier));
        if (data == null) {
            return inCode;
        }
        LabelTypos labels = new LabelTypos(data, List.of(node.name()));
        return inCode.or(() -> loaded.flatMap(code -> first(ImpossibleValues.of(code, data))))
                .or(() -> loaded.flatMap(code -> first(labels.in(code, any -> true))))
                .or(() -> inConfiguration(module, new UnreadKeys(data.otherReaders())))
                .or(() -> first(new LookupTypos(data, directory.seen())
                        .of(node, ResolvedNode.of(node).lookups(module))))
                .or(() -> inFiles(data).hiding(module, earlier));
    }

    private static Optional<String> first(List<Problem> warnings) {
        return warnings.stream().map(one -> one.place() + ": " + one.message()).findFirst();
    }

    private NodeMistakes inFiles(WorkspaceData data) {
        if (inFiles == null) {
            inFiles = new NodeMistakes(data, node, directory.warnings(), this::hasKey);
        }
        return inFiles;
    }

    private Optional<String> inConfiguration(String module, UnreadKeys unread) {
        for (LoadedModule owner : modules.values()) {
            for (UnreadKeys.Key key : unread.of(node, owner)) {
                if (owner.name().equals(module) && key.meant().isPresent()) {
                    return Optional.of(Messages.text(
                            "NodeMistakes.misspelt",
                            key.place(),
                            key.name(),
                            key.meant().get()));
                } else if (isIndented(key, module)
                        || owner.name().equals(module)
                                && key.isMisplaced(ModuleValues.of(owner).reads())) {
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

    private boolean hasKey(String module, String key) {
        LoadedModule loaded = modules.get(module);
        return loaded != null && ModuleValues.of(loaded).knows(key)
                || node.config(module)
                        .filter(config -> config.entries().has(key))
                        .isPresent();
    }
}
