package dev.suil.internal.workspace;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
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
 * @param revision reads the files
 * @param code the modules that the program passes as objects, by name: their folders have data, templates and files
 */
public record ModuleHomes(
        Revision revision,
        Surroundings surroundings,
        ModulesFile modules,
        Map<String, Module<?>> code,
        Edition edition) {

    private static final String MODULE = "module.yaml";

    public Path workspace() {
        return revision.root();
    }

    /** suil's cache folder, which {@code suil install} fills. */
    public Path cache() {
        return surroundings.cache();
    }

    /** Returns a copy that uses {@code module} as the code for {@code name}. */
    public ModuleHomes with(String name, Module<?> module) {
        Map<String, Module<?>> more = new LinkedHashMap<>(code);
        more.put(name, module);
        return new ModuleHomes(revision, surroundings, modules, more, edition);
    }

    /** The ready modules that the edition offers without an entry in {@code modules.yaml}. */
    public List<String> implied() {
        return edition.hasReadyModules()
                ? ReadyModules.names().stream().filter(this::isImplied).toList()
                : List.of();
    }

    private boolean isImplied(String name) {
        return edition.hasReadyModules()
                && !modules.sources().containsKey(name)
                && !code.containsKey(name)
                && ReadyModules.folder(name).isPresent()
                && !revision.files().isFolder("modules/" + name);
    }

    /** Returns a copy that reads all files again. */
    public ModuleHomes refreshed() {
        ModuleHomes now = read(workspace(), surroundings);
        return new ModuleHomes(now.revision, surroundings, now.modules, code, now.edition);
    }

    /** Reads the module locations from {@code modules.yaml} in {@code workspace}. */
    public static ModuleHomes read(Path workspace, Path cache) {
        return read(workspace, Surroundings.of(workspace, cache));
    }

    public static ModuleHomes read(Path workspace, Surroundings surroundings) {
        Revision revision = new Revision(workspace);
        Edition edition = Edition.of(
                new WorkspaceFiles(revision, surroundings.state(), Map.of(), surroundings.sources()).common());
        return new ModuleHomes(revision, surroundings, ModulesFile.read(revision.files()), Map.of(), edition);
    }

    /**
     * The folder of a module.
     *
     * @param shown the folder as shown in problems: relative to the workspace if it is inside it
     *
     * @param ready whether it comes with suil
     */
    public record Home(String name, FileTree files, String shown, boolean ready) {}

    /**
     * Finds a module's folder. Returns empty and reports nothing if neither the folder nor {@code modules.yaml} exists.
     *
     * @param code the name of the module or of one of its versions; see {@link ModulesFile#code(String, String, Map)}
     */
    public Optional<Home> find(String code, Problems problems) {
        ModuleSource source = isImplied(code)
                ? new ModuleSource.Builtin(Origin.file(CommonFile.FILE))
                : modules.all().get(code);
        String name = source == null ? code : ModulesFile.module(code);
        if (!Names.isModule(name)) {
            problems.add(Problem.of(ProblemCode.WORKSPACE_NAME, null, Messages.text("ModuleNames.invalidName", name)));
            return Optional.empty();
        }
        if (source instanceof ModuleSource.Git git) {
            return checkout(name, git, problems);
        }
        String folder = "modules/" + name;
        if (revision.files().isFolder(folder)) {
            return Optional.of(new Home(name, revision.module(folder), folder, false));
        }
        if (source instanceof ModuleSource.Builtin builtin) {
            return ready(name, builtin, problems);
        } else if (this.code.containsKey(name)) { // the program has its code, so it needs no folder
            return Optional.of(new Home(name, revision.module(folder), folder, false));
        }
        if (modules.present() && modules.problems().isEmpty()) {
            Origin place = source == null ? Origin.file(revision.files().stored(ModulesFile.FILE)) : source.place();
            problems.add(missing(name, place, Messages.text("ModuleHomes.missingFolder", name))
                    .withHint(
                            source == null
                                    ? Suggest.hint(name, modules.sources().keySet())
                                    : Messages.text("ModuleHomes.missingFolderHint")));
        }
        return Optional.empty();
    }

    /** The folders of modules outside the workspace, keyed by module name or versioned name. */
    public Map<String, Home> elsewhere() {
        Map<String, Home> folders = new LinkedHashMap<>();
        modules.all().forEach((name, source) -> {
            if (!(source instanceof ModuleSource.Local || isReplaced(name, source))) {
                find(name, new Problems()).ifPresent(home -> folders.put(name, home));
            }
        });
        implied().forEach(name -> find(name, new Problems()).ifPresent(home -> folders.put(name, home)));
        return folders;
    }

    /** Whether a workspace folder overrides a built-in module. */
    private boolean isReplaced(String name, ModuleSource source) {
        return source instanceof ModuleSource.Builtin && revision.files().isFolder("modules/" + name);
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

    private static Optional<Home> ready(String name, ModuleSource.Builtin source, Problems problems) {
        Optional<FileTree> folder = ReadyModules.folder(name);
        if (folder.isEmpty()) {
            problems.add(missing(name, source.place(), Messages.text("ModuleHomes.unknownBuiltin", name))
                    .withHint(Suggest.hint(name, ReadyModules.names())));
        }
        return folder.map(files -> new Home(name, files, ReadyModules.PLACE + name, true));
    }

    private Optional<Home> checkout(String name, ModuleSource.Git git, Problems problems) {
        Path checkout = git.checkout(cache());
        Path folder = git.folder(cache());
        if (!Files.isDirectory(checkout)) {
            problems.add(missing(name, git.place(), Messages.text("ModuleHomes.notInstalled", git.version(), name))
                    .withHint(Messages.text("ModuleHomes.installHint")));
            return Optional.empty();
        }
        try {
            if (Files.isDirectory(folder) && folder.toRealPath().startsWith(checkout.toRealPath())) {
                List<String> others = git.path() == null ? modulesIn(checkout) : List.of();
                if (others.isEmpty()) {
                    return Optional.of(new Home(name, revision.checkout(folder), folder.toString(), false));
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
