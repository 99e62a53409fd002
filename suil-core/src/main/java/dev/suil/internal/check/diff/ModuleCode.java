package dev.suil.internal.check.diff;

import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.plan.prepared.PreparedType;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.Edition;
import dev.suil.internal.workspace.ModuleHomes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A module as one of the workspaces has it.
 *
 * @param loaded null if it has only data, or cannot be loaded
 * @param folder null if it has none
 * @param readsNode whether it may use the name, role or labels of a node
 * @param readsHost whether it may use what only a host knows of itself, such as its memory
 * @param readsOs whether it may use the OS
 * @param isCompiled whether it, or a type that it uses, comes from a jar or from the program
 */
record ModuleCode(
        @Nullable LoadedModule loaded,
        @Nullable ModuleFolder folder,
        boolean broken,
        boolean readsNode,
        boolean readsHost,
        boolean readsOs,
        boolean isCompiled,
        Edition edition) {

    private static final Pattern NODE = Pattern.compile("\\bnode\\b|inventory_hostname|group_names");
    private static final Pattern NODE_IF_READY = Pattern.compile("node\\.(name|role|labels)");
    private static final Pattern HOST = Pattern.compile(
            "\\bhost\\W{1,3}(hostname|kernel|cpus|memory|addresses|virtualisation|mounts|fqdn|ipv4|ipv6)\\b|\\.host\\(\\)|\\bansible_(?!managed|distribution|os_family)");
    private static final Pattern OS = Pattern.compile(
            "\\bos\\W{1,3}(family|release|distribution|codename|arch)\\b|\\.os\\(\\)|\\bansible_(distribution|os_family)");

    static ModuleCode of(ModuleHomes homes, ModuleLoader.Loaded modules, String code) {
        ModuleFolder folder =
                homes.find(code, new Problems()).map(ModuleFolder::of).orElse(null);
        boolean broken = modules.broken().contains(code);
        LoadedModule loaded = broken ? null : modules.modules().get(code);
        String text = folder == null || homes.code().containsKey(code) ? "" : text(folder);
        // Of compiled code, nothing is known.
        boolean any = loaded != null && text.isEmpty();
        return new ModuleCode(
                loaded,
                folder,
                broken,
                any
                        || (folder != null && folder.ready() ? NODE_IF_READY : NODE)
                                .matcher(text)
                                .find()
                        || text.contains("Resources"),
                any || HOST.matcher(text).find(),
                any || OS.matcher(text).find(),
                any
                        || loaded != null
                                && loaded.usedTypes().stream()
                                        .anyMatch(type -> type.getClassLoader() != ModuleCode.class.getClassLoader()),
                homes.edition());
    }

    private static String text(ModuleFolder folder) {
        StringBuilder text = new StringBuilder();
        try {
            List<String> code = folder.code();
            if (code.stream()
                    .anyMatch(path -> path.equals(folder.stored(ModuleFolder.YAML)) || path.endsWith(".java"))) {
                for (String path : code) {
                    if (path.equals(folder.stored(ModuleFolder.YAML))
                            || path.startsWith("templates/")
                            || path.endsWith(".java")) {
                        folder.read("", path)
                                .ifPresent(bytes -> text.append(new String(bytes, StandardCharsets.UTF_8))
                                        .append('\n'));
                    }
                }
            }
        } catch (IOException e) {
            return ""; // loading the module reports it
        }
        return text.toString();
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

    /** Whether another program builds what it declares, from the data of all nodes. */
    boolean isBuilt() {
        return loaded != null && loaded.usedTypes().stream().anyMatch(PreparedType.class::isAssignableFrom);
    }
}
