package dev.suil.internal.validate.mistakes;

import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.internal.workspace.ReadyModules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells whether anything in the workspace reads a key, also on nodes outside the run. It reads all layers and modules, so
 * ask it only about a key that looks like a slip.
 */
final class NameReaders {

    private final WorkspaceData data;
    private final Map<String, Optional<LoadedModule>> modules = new HashMap<>();

    NameReaders(WorkspaceData data) {
        this.data = data;
    }

    /** Whether a module, a lookup, a reference, a phase, an export or Nix reads the key at {@code path} of {@code node}. */
    boolean read(LoadedNode node, KeyPath path, Origin place) {
        String top = path.segments().get(0);
        String key = path.segments().get(path.segments().size() - 1);
        if (data.otherReaders().names(path)) {
            return true;
        } else if (path.segments().size() == 1) {
            return Names.RESERVED.contains(key) || data.otherReaders().isModule(key);
        } else if (top.equals("deployment")) {
            return DeploymentKey.of(key).isPresent();
        }
        String code = node.modules().stream()
                .filter(module -> module.name().equals(top))
                .map(NodeModule::code)
                .findFirst()
                .orElse(top);
        return module(code).filter(module -> reads(module, node, path, place)).isPresent()
                || (top.equals(RoleDefaults.VARS) || data.otherReaders().used().isShared(top)) && inAnyModule(key);
    }

    /** A module whose reads are unknown reads each key that it does not reject. */
    private static boolean reads(LoadedModule module, LoadedNode node, KeyPath path, Origin place) {
        ReadKeys reads = ModuleValues.of(module).reads();
        for (String name : path.segments().subList(1, path.segments().size())) {
            reads = reads.at(name);
        }
        Written written = node.data().get(module.name());
        Mapping values = Contents.changed(
                Contents.entriesOrNone(written),
                place,
                (key, value) -> value instanceof Value plain ? plain : new Sequence(List.of(), value.origin()));
        return !reads.isNothing() && module.check(values).stream().noneMatch(problem -> place.equals(problem.place()));
    }

    /** Whether the code, the schema or the defaults of any of the workspace's own modules name {@code key}. */
    boolean inAnyModule(String key) {
        return data.modules().names().stream()
                .filter(name ->
                        ReadyModules.folder(name).isEmpty() || !data.modules().isFromElsewhere(name))
                .flatMap(name -> module(name).stream())
                .map(ModuleValues::of)
                .anyMatch(module -> module.knows(key) || module.reads().namesAnywhere(key));
    }

    private Optional<LoadedModule> module(String code) {
        return modules.computeIfAbsent(
                code,
                any -> Names.isModule(ModulesFile.module(code))
                        ? Optional.ofNullable(new ModuleLoader(data.modules().homes())
                                .load(List.of(code), false)
                                .modules()
                                .get(code))
                        : Optional.empty());
    }
}
