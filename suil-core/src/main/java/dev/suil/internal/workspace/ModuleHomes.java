package dev.suil.internal.workspace;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.problem.Problems;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.text.Messages;
import dev.suil.internal.text.YamlFiles;
import dev.suil.module.Module;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds module folders: under the workspace's {@code modules/}, in a cached checkout, or among the built-in modules.
 *
 * @param cache suil's cache folder, which {@code suil install} fills
 * @param files reads and caches module files
 * @param code the modules that the program passes as objects, by name: their folders have data, templates and files
 */
public record ModuleHomes(
        Path workspace, Path cache, ModulesFile modules, ReadOnce files, Map<String, Module<?>> code) {

    private static final String MODULE = "module.yaml";

    public ModuleHomes(Path workspace, Path cache, ModulesFile modules) {
        this(workspace, cache, modules, new ReadOnce(), Map.of());
    }

    /** Returns a copy that uses {@code module} as the code for {@code name}. */
    public ModuleHomes with(String name, Module<?> module) {
        Map<String, Module<?>> more = new LinkedHashMap<>(code);
        more.put(name, module);
        return new ModuleHomes(workspace, cache, modules, files, more);
    }

    /** Returns a copy that reads all files again. */
    public ModuleHomes refreshed() {
        return new ModuleHomes(workspace, cache, ModulesFile.read(workspace), new ReadOnce(), code);
    }

    /** Reads the module locations from {@code modules.yaml} in {@code workspace}. */
    public static ModuleHomes read(Path workspace, Path cache) {
        return new ModuleHomes(workspace, cache, ModulesFile.read(workspace));
    }

    /**
     * The folder of a module.
     *
     * @param shown the folder as shown in problems: relative to the workspace if it is inside it
     * @param files reads its files
     * @param ready whether it comes with suil
     */
    public record Home(String name, Path folder, String shown, ReadOnce files, boolean ready) {}

    /**
     * Finds a module's folder. Returns empty and reports nothing if neither the folder nor {@code modules.yaml} exists.
     *
     * @param code the name of the module or of one of its versions; see {@link ModulesFile#code(String, String, Map)}
     */
    public Optional<Home> find(String code, Problems problems) {
        ModuleSource source = modules.all().get(code);
        String name = source == null ? code : ModulesFile.module(code);
        if (!Names.isModule(name)) {
            problems.add(Problem.of(ProblemCode.WORKSPACE_NAME, null, Messages.text("ModuleNames.invalidName", name)));
            return Optional.empty();
        }
        if (source instanceof ModuleSource.Git git) {
            return checkout(name, git, problems);
        }
        Path folder = workspace.resolve("modules").resolve(name);
        if (Files.isDirectory(folder)) {
            return Optional.of(new Home(name, folder, "modules/" + name, files, false));
        }
        if (source instanceof ModuleSource.Builtin builtin) {
            return ready(name, builtin, problems);
        }
        if (modules.present() && modules.problems().isEmpty()) {
            Origin place = source == null ? Origin.file(YamlFiles.stored(workspace, ModulesFile.FILE)) : source.place();
            problems.add(missing(name, place, Messages.text("ModuleHomes.missingFolder", name))
                    .withHint(
                            source == null
                                    ? Suggest.hint(name, modules.sources().keySet())
                                    : Messages.text("ModuleHomes.missingFolderHint")));
        }
        return Optional.empty();
    }

    /** The folders of modules outside the workspace, keyed by module name or versioned name. */
    public Map<String, Path> elsewhere() {
        Map<String, Path> folders = new LinkedHashMap<>();
        modules.all().forEach((name, source) -> {
            if (!(source instanceof ModuleSource.Local || isReplaced(name, source))) {
                find(name, new Problems()).ifPresent(home -> folders.put(name, home.folder()));
            }
        });
        return folders;
    }

    /** Whether a workspace folder overrides a built-in module. */
    private boolean isReplaced(String name, ModuleSource source) {
        return source instanceof ModuleSource.Builtin && Files.isDirectory(workspace.resolve("modules/" + name));
    }

    /**
     * A warning for each module whose code can change without a change in {@code modules.yaml}, and for each built-in
     * module that a folder overrides.
     */
    public List<Problem> warnings() {
        List<Problem> warnings = new ArrayList<>();
        modules.all().forEach((name, source) -> {
            if (source instanceof ModuleSource.Git git && !git.pinned()) {
                warnings.add(Problem.of(
                                ProblemCode.MODULE_UNPINNED, git.place(), Messages.text("ModuleHomes.unpinned", name))
                        .withPath(KeyPath.of("modules", name))
                        .withHint(Messages.text("ModuleHomes.pinHint")));
            } else if (isReplaced(name, source)) {
                warnings.add(Problem.of(
                                ProblemCode.MODULE_REPLACED,
                                source.place(),
                                Messages.text("ModuleHomes.shadowsBuiltin", name))
                        .withPath(KeyPath.of("modules", name))
                        .withHint(Messages.text("ModuleHomes.shadowsBuiltinHint", name)));
            }
        });
        return warnings;
    }

    /** All problems in {@code modules.yaml}, including the modules in it that do not exist. */
    public Problems check() {
        Problems problems = new Problems();
        problems.addAll(modules.problems());
        modules.all().keySet().forEach(code -> find(code, problems));
        return problems;
    }

    private Optional<Home> ready(String name, ModuleSource.Builtin source, Problems problems) {
        try {
            Path folder = ReadyModules.folder(cache).resolve(name);
            if (Files.isDirectory(folder)) {
                return Optional.of(new Home(name, folder, folder.toString(), files, true));
            }
            problems.add(missing(name, source.place(), Messages.text("ModuleHomes.unknownBuiltin", name))
                    .withHint(Suggest.hint(name, ReadyModules.names(cache))));
        } catch (IOException e) {
            problems.add(missing(name, source.place(), Messages.text("ModuleHomes.cannotUnpack", e.getMessage()))
                    .withHint(Messages.text("ModuleHomes.checkPermissions", cache)));
        }
        return Optional.empty();
    }

    private Optional<Home> checkout(String name, ModuleSource.Git git, Problems problems) {
        Path checkout = git.checkout(cache);
        Path folder = git.folder(cache);
        if (!Files.isDirectory(checkout)) {
            problems.add(missing(name, git.place(), Messages.text("ModuleHomes.notInstalled", git.version(), name))
                    .withHint(Messages.text("ModuleHomes.installHint")));
            return Optional.empty();
        }
        try {
            if (Files.isDirectory(folder) && folder.toRealPath().startsWith(checkout.toRealPath())) {
                List<String> others = git.path() == null ? modulesIn(checkout) : List.of();
                if (others.isEmpty()) {
                    return Optional.of(new Home(name, folder, folder.toString(), files, false));
                }
                problems.add(missing(name, git.place(), Messages.text("ModuleHomes.modulesInFolders"))
                        .withHint(Messages.text("ModuleHomes.choosePathHint", String.join(", ", others))));
                return Optional.empty();
            }
            problems.add(missing(
                            name,
                            git.place(),
                            Messages.text("ModuleHomes.folderNotInRepository", git.version(), git.path()))
                    .withHint(
                            git.otherPath() == null
                                    ? Suggest.hint(String.valueOf(git.path()), modulesIn(checkout))
                                    : Messages.text("ModuleHomes.eitherFolderHint", git.path(), git.otherPath())));
        } catch (IOException e) {
            problems.add(missing(name, git.place(), Messages.text("ModuleHomes.unreadableFolder", e.getMessage())));
        }
        return Optional.empty();
    }

    private static Problem missing(String name, Origin place, String message) {
        return Problem.of(ProblemCode.MODULE_MISSING, place, message).withPath(KeyPath.of("modules", name));
    }

    /** The folders with a {@code module.yaml} in a repository; none if the repository itself has one. */
    private static List<String> modulesIn(Path checkout) throws IOException {
        if (YamlFiles.exists(checkout, MODULE)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(checkout)) {
            return entries.filter(entry -> YamlFiles.exists(entry, MODULE))
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
