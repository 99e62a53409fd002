package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.data.Mapping;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.internal.validate.Rendered;
import dev.suil.internal.validate.SavedFacts;
import dev.suil.internal.workspace.ModuleHomes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A module as one of the workspaces has it.
 *
 * @param loaded null if it has only data, or cannot be loaded
 * @param folder null if it has none
 * @param isCompiled whether it, or a type that it uses, is written in Java
 * @param isBuilt whether another program builds what it declares, from the data of all nodes
 */
record ModuleCode(
        @Nullable LoadedModule loaded,
        @Nullable ModuleFolder folder,
        boolean broken,
        boolean isCompiled,
        boolean isBuilt) {

    static ModuleCode of(ModuleHomes homes, ModuleLoader.Loaded modules, String code) {
        ModuleFolder folder = folder(homes, code).orElse(null);
        boolean broken = modules.broken().contains(code);
        LoadedModule loaded = broken ? null : modules.modules().get(code);
        Set<Class<?>> types = loaded == null ? Set.of() : loaded.usedTypes();
        return new ModuleCode(
                loaded,
                folder,
                broken,
                loaded != null
                        && (types.isEmpty()
                                || types.stream()
                                        .anyMatch(type -> type.getClassLoader() != ModuleCode.class.getClassLoader())),
                types.stream().anyMatch(PreparedType.class::isAssignableFrom));
    }

    static Optional<ModuleFolder> folder(ModuleHomes homes, String code) {
        return homes.find(code, new Problems()).map(ModuleFolder::of);
    }

    boolean isReady() {
        return loaded != null && loaded.isReady();
    }

    /** Saved answers can be outdated, so they count as unknown if the module fails with them. */
    Rendered render(Mapping configuration, Node node, SavedFacts saved) {
        if (loaded == null) {
            return Rendered.NOTHING;
        }
        Rendered first =
                Rendered.of(ModuleFacts.of(loaded).withoutHost(), configuration, Side.context(node), saved, null);
        if (first.problems().isEmpty() || saved.of(loaded).isEmpty()) {
            return first;
        }
        Rendered second = render(configuration, node, new SavedFacts(saved.host(), Map.of()));
        first.reads().all().forEach(second.reads()::add);
        return second;
    }

    /** Each module exists once for its workspace. Comparing the parts would compare its whole code. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
