package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.ModuleNames;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.NearNames;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.internal.workspace.ReadyModules;
import dev.suil.internal.workspace.Requires;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the modules of a run that have no effect, and the files and keys in their folders that have none. */
public final class IgnoredModules {

    /** A usual name for a module of one's own, and no slip for the ready {@code sshd}. */
    static final String OWN_SSH = "ssh";

    private static final String CODE = "module.yaml";
    private static final String PYTHON = "code/main.py";
    private static final List<String> FILES = List.of(CODE, "requires.yaml", "schema.yaml");

    /** Systems that are their own family. */
    private static final Set<String> OTHER_FAMILIES =
            Set.of("linux", "void", "slackware", "openwrt", "solus", "altlinux", "flatcar", "wolfi", "chimera", "guix");

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final Run run;
    private final RunValues values;
    private final boolean everything;
    private final Set<String> withCode;
    private final List<Mistake> found = new ArrayList<>();

    /** @param code if it is known, this checks the modules that no node has too, and the tests */
    IgnoredModules(WorkspaceData data, Run run, RunValues values, MistakeSearch.@Nullable Code code) {
        this.data = data;
        this.files = data.layers().files();
        this.run = run;
        this.values = values;
        this.everything = code != null;
        this.withCode = code == null ? Set.of() : code.modules();
    }

    List<Mistake> of(Collection<LoadedNode> nodes) {
        values.modules().forEach((code, name) -> {
            Optional<Mistake> misnamed = misnamedFolder(name);
            if (misnamed.isPresent()) {
                found.add(misnamed.get());
            } else if (everything || !isReady(code)) {
                python(data, code)
                        .map(Mistake::warning)
                        .ifPresentOrElse(found::add, () -> withoutCode(code, name, nodes));
            }
        });
        Set<String> codes = new TreeSet<>(values.modules().keySet());
        if (everything) {
            codes.addAll(data.modules().names());
        }
        boolean dataOnly = found.stream().anyMatch(one -> one.problem().code() == ProblemCode.MODULE_DATA_ONLY);
        if (everything || dataOnly && !data.modules().hasFile()) {
            files.names("").forEach(name -> misnamed("", name, List.of(ModulesFile.FILE)));
        }
        files.hidden(ModulesFile.FILE).ifPresent(problem -> report(ModulesFile.FILE, problem, true));
        codes.stream().filter(code -> !isReady(code)).forEach(this::folder);
        return found;
    }

    /** The folder with code that no node has, if it is one slip from the missing folder of {@code module}. */
    private Optional<Mistake> misnamedFolder(String module) {
        List<String> folders = files.names("modules");
        return folders.stream()
                .filter(name -> !folders.contains(module) && !name.equals(OWN_SSH) && !module.equals(OWN_SSH))
                .filter(name -> NameTypos.isSlip(name, module) && !values.has("module", name) && hasCode(data, name))
                .filter(name -> isReady(module) && !data.modules().hasFile()
                        || !hasCode(data, module) && data.otherReaders().used().isShared(module))
                .filter(name -> !data.otherReaders().isListed(name))
                .findFirst()
                .map(name -> Mistake.of(
                                Problem.of(
                                                ProblemCode.WORKSPACE_UNUSED_FILE,
                                                Origin.file("modules/" + name),
                                                Messages.text("IgnoredModules.unlisted", module))
                                        .withHint(Messages.text("IgnoredFiles.endingHint", "modules/" + module)),
                                true,
                                name)
                        .changing(KeyPath.of(module)));
    }

    /** A slip in the folder of a module is refused only if a node has the module, and its user can correct it. */
    private void report(String path, Problem problem, boolean slip) {
        String[] names = path.split("/", 3);
        String module = names.length < 3 ? null : values.modules().get(names[1]);
        boolean concerns = names.length < 3 || module != null && !data.modules().isFromElsewhere(module);
        boolean ofList = names.length < 3 || NameTypos.mayMean(LayerReaders.stem(names[2]), "requires");
        Mistake mistake = IgnoredFiles.mistake(problem, slip && concerns);
        found.add(concerns ? mistake.changing(ofList || module == null ? KeyPath.ROOT : KeyPath.of(module)) : mistake);
    }

    /** Whether the ending of the file {@code path} is a slip, and no other file has taken the place {@code meant}. */
    private boolean isSlip(String path, String meant) {
        return NearNames.corrected(path.substring(path.lastIndexOf('/') + 1)).isPresent()
                && NearNames.isMissing(files, meant, path);
    }

    /**
     * The mistake of a module that has the name of a ready module and settings that nothing reads, in a workspace that does
     * not offer the ready modules. Only a run can tell that the user expects an effect on a host.
     */
    public static Optional<Mistake> withoutEdition(ResolvedRun directory, Node node, String module) {
        WorkspaceData data = directory.workspace();
        if (data == null
                || data.modules().homes().edition().hasReadyModules()
                || ReadyModules.folder(module).isEmpty()
                || data.requiresOthers(module)) {
            return Optional.empty();
        }
        List<String> keys = node.config(module).map(own -> own.entries().keys()).orElse(List.of());
        List<String> unread = keys.stream()
                .filter(key -> !data.otherReaders().read(KeyPath.of(module, key)))
                .toList();
        return unread.isEmpty() || unread.size() < keys.size() && data.modules().has(module)
                ? Optional.empty()
                : Optional.of(Mistake.of(
                        dataOnly(data, directory.loaded(node), module)
                                .withHint(
                                        data.modules().has(module)
                                                ? Messages.text("IgnoredModules.builtinAndFolderHint", module)
                                                : Messages.text("IgnoredModules.editionHint", module)),
                        true,
                        module));
    }

    private boolean isReady(String code) {
        return !(data.modules().homes().modules().all().get(code) instanceof ModuleSource.Git)
                && data.modules().isFromElsewhere(code);
    }

    /** The problem with a module whose only code is Python; empty for any other module. */
    public static Optional<Problem> python(WorkspaceData data, String code) {
        WorkspaceFiles files = data.layers().files();
        String main = "modules/" + code + "/" + PYTHON;
        return files.names("modules/" + code).contains("code") && files.isFile(main) && !hasCode(data, code)
                ? Optional.of(Problem.of(
                                ProblemCode.MODULE_CODE,
                                Origin.file(files.shown(main)),
                                Messages.text("IgnoredModules.python", ModulesFile.module(code)))
                        .withHint(Messages.text("IgnoredModules.pythonHint")))
                : Optional.empty();
    }

    private static boolean hasCode(WorkspaceData data, String code) {
        return data.modules().homes().code().containsKey(ModulesFile.module(code))
                || data.layers().hasCode(code);
    }

    /** A run only reports a data-only module that has the name of a ready module, or almost the name of one with code. */
    private void withoutCode(String code, String name, Collection<LoadedNode> nodes) {
        boolean elsewhere = data.modules().isFromElsewhere(name);
        if (data.requiresOthers(code)
                || (everything
                        ? withCode.contains(name) || withCode.contains(code)
                        : elsewhere || hasCode(data, code))) {
            return;
        }
        Optional<String> misplaced = misplacedCode(code);
        if (misplaced.isPresent()) {
            String hint = misplaced.get().contains("/tasks/")
                    ? Messages.text("IgnoredModules.roleHint")
                    : Messages.text("IgnoredFiles.endingHint", CODE);
            report(
                    misplaced.get(),
                    Problem.of(
                                    ProblemCode.WORKSPACE_UNUSED_FILE,
                                    Origin.file(misplaced.get()),
                                    Messages.text("IgnoredModules.name"))
                            .withHint(hint),
                    true);
            return;
        }
        LoadedNode first =
                nodes.stream().filter(node -> has(node, name)).findFirst().orElseThrow();
        Optional<String> meant = data.modules().names().stream()
                .filter(other -> !data.modules().has(name) && !name.equals(OWN_SSH) && NameTypos.isSlip(name, other))
                .filter(other -> !has(first, other) && (data.modules().isFromElsewhere(other) || hasCode(data, other)))
                .findFirst();
        Optional<String> hint = meant.map(other -> Messages.text("Suggest.didYouMean", other))
                .or(() -> ReadyModules.hint(name)
                        .filter(ready -> !elsewhere)
                        .map(ready -> data.modules().has(name)
                                ? Messages.text("IgnoredModules.builtinAndFolderHint", name)
                                : Messages.text("IgnoredModules.builtinHint", name)))
                .or(() -> Optional.of(Suggest.didYouMean(name, withCode)
                                .orElse(Messages.text("IgnoredModules.dataOnlyHint", name)))
                        .filter(any -> everything));
        if (hint.isPresent()
                && (meant.isPresent() || !data.otherReaders().isSlowFor(run))
                && !data.otherReaders().used().isShared(name)) {
            found.add(Mistake.of(dataOnly(data, first, name).withHint(hint.get()), meant.isPresent(), name)
                    .changing(path -> meant.isPresent() && path.segments().contains(meant.get())));
        }
    }

    /** The file with the items of a module that has no {@code module.yaml}, under a name that other tools use. */
    private Optional<String> misplacedCode(String code) {
        String folder = "modules/" + code + "/";
        return Stream.of("main", code, "tasks/main")
                .map(name -> folder + name + YamlFiles.YAML)
                .filter(path -> data.modules().has(code) && files.isLayer(path))
                .filter(path -> path.contains("/tasks/") || hasKey(files.stored(path), "resources"))
                .map(files::stored)
                .findFirst();
    }

    private static boolean has(LoadedNode node, String module) {
        return node.modules().stream().anyMatch(one -> one.name().equals(module));
    }

    private static Problem dataOnly(WorkspaceData data, LoadedNode node, String module) {
        Origin place = listed(data, node, module);
        return Problem.of(ProblemCode.MODULE_DATA_ONLY, place, Messages.text("IgnoredModules.dataOnly", module))
                .withNode(node.name())
                .withPath(place == null ? null : KeyPath.of("modules"));
    }

    /** Where {@code module} is listed for the node; null if another module requires it. */
    private static @Nullable Origin listed(WorkspaceData data, LoadedNode node, String module) {
        List<ModuleNames> lists = new ArrayList<>(List.of(data.common().modules()));
        Stream.of(data.roleFile(node.role()), data.nodeFile(node.name()))
                .flatMap(path -> Stream.ofNullable(data.layers().own(path)))
                .forEach(file -> lists.add(file.modules()));
        lists.addAll(data.nodeLayers().modulesOfLabels(node.labels()));
        return lists.stream()
                .flatMap(list -> Stream.ofNullable(list.names().get(module)))
                .findFirst()
                .orElse(null);
    }

    private void folder(String code) {
        String folder = "modules/" + code + "/";
        List<String> names = files.names("modules/" + code);
        for (String name : names) {
            misnamed(folder, name, FILES);
            if (name.endsWith(YamlFiles.YML) && FILES.contains(YamlFiles.asYaml(name))) {
                files.hidden(folder + YamlFiles.asYaml(name)).ifPresent(one -> report(folder + name, one, true));
            } else if (!names.contains("data") && NameTypos.isSlip(name, "data") && files.isFolder(folder + name)) {
                files.names(folder + name).forEach(inner -> misplaced(folder + name + "/" + inner, 0));
            }
        }
        if (names.contains("data")) {
            moduleData(folder + "data");
        }
        if (everything && names.contains("tests")) {
            files.names(folder + "tests").forEach(name -> endings(folder + "tests/" + name, name));
        }
        boolean concerns = values.modules().containsKey(code);
        data.layers().requires(code).value().keys().forEach((key, place) -> requiresKey(key, place, concerns));
    }

    /** Reports {@code name} if it is almost one of the {@code known} names, and no file has that name. */
    private void misnamed(String folder, String name, List<String> known) {
        Optional<String> meant = NearNames.meant(name)
                .or(() -> Optional.of(name + YamlFiles.YAML)
                        .filter(bare -> known.contains(bare) && files.isFile(folder + name)))
                .map(RunValues::lower);
        if (meant.isEmpty()
                || name.startsWith(".")
                || known.contains(YamlFiles.asYaml(name))
                || NearNames.isPutAside(name)) {
            return;
        }
        String stem = stem(meant.get());
        Suggest.nearest(stem, known.stream().map(IgnoredModules::stem).toList())
                .filter(near -> near.equals(stem) || !files.isLayer(folder + near + YamlFiles.YAML))
                .ifPresent(near -> report(
                        folder + name,
                        Problem.of(
                                        ProblemCode.WORKSPACE_UNUSED_FILE,
                                        Origin.file(files.shown(folder + name)),
                                        Messages.text("IgnoredModules.name"))
                                .withHint(Messages.text("IgnoredFiles.endingHint", near + YamlFiles.YAML)),
                        (near.equals(stem) || NameTypos.isOneEdit(stem, near))
                                && isSlip(folder + name, folder + near + YamlFiles.YAML)));
    }

    private static String stem(String name) {
        return name.substring(0, name.length() - YamlFiles.YAML.length());
    }

    private void endings(String path, String name) {
        boolean ofData = !path.contains("/tests/");
        String folder = path.substring(0, path.length() - name.length());
        if (name.endsWith(YamlFiles.YML)) {
            files.hidden(YamlFiles.asYaml(path)).ifPresent(problem -> report(path, problem, ofData));
        } else if (!name.startsWith(".") && !NearNames.isLayer(name) && !NearNames.isPutAside(name)) {
            NearNames.meant(name)
                    .or(() ->
                            NearNames.corrected(name).filter(any -> ofData && !name.contains(".") && hasSettings(path)))
                    .ifPresent(meant -> report(
                            path,
                            IgnoredFiles.wrongEnding(files.shown(path), meant),
                            ofData && isSlip(path, folder + meant)));
        }
    }

    /** Whether the file {@code path} in the folder of a module has the key of that module. */
    private boolean hasSettings(String path) {
        return hasKey(path, ModulesFile.module(path.split("/", 3)[1]));
    }

    private boolean hasKey(String path, String key) {
        ReadFile read = files.file(path);
        return read != null && Contents.entriesOrNone(read.root()).has(key);
    }

    private void moduleData(String folder) {
        for (String name : files.names(folder)) {
            String path = folder + "/" + name;
            if (name.equals("os")) {
                files.names(path).forEach(family -> ofFamily(path + "/" + family, family));
            } else if (!NearNames.isLayer(name) && !name.startsWith(".") && files.isFolder(path)) {
                misplaced(path, 0);
            } else {
                endings(path, name);
                BackupCopies.ofDefaults(files, folder, name).ifPresent(problem -> report(path, problem, true));
            }
        }
    }

    /** Warns about the YAML files at or below {@code path}, where a module has no layers. */
    private void misplaced(String path, int depth) {
        if (YamlFiles.isYaml(path)) {
            report(
                    path,
                    Problem.of(
                                    ProblemCode.WORKSPACE_UNUSED_FILE,
                                    Origin.file(files.shown(path)),
                                    Messages.text("IgnoredModules.misplaced"))
                            .withHint(Messages.text("IgnoredModules.misplacedHint")),
                    hasSettings(path) && Stream.of(path.split("/", 0)).skip(2).noneMatch(NearNames::isForOldFiles));
        } else if (depth < 3 && files.isFolder(path)) {
            files.names(path).forEach(name -> misplaced(path + "/" + name, depth + 1));
        }
    }

    private void ofFamily(String folder, String family) {
        String meant = family(family);
        if (YamlFiles.isYaml(family)) {
            misplaced(folder, 0);
        } else if (values.mayHave("family", meant)) {
            for (String name : files.names(folder)) {
                String path = folder + "/" + name;
                String release = NearNames.meant(name).map(IgnoredModules::stem).orElse(null);
                if (release == null) {
                    misplaced(path, 0);
                    continue;
                }
                String meantRelease = values.meant("release", release);
                if (!values.mayHave("release", meantRelease)) {
                    continue;
                }
                String right = folder.substring(0, folder.length() - family.length()) + meant + "/" + meantRelease;
                boolean slip = values.has("family", meant)
                        && values.has("release", meantRelease)
                        && isSlip(path, right + YamlFiles.YAML);
                if (!meant.equals(family)) {
                    report(path, IgnoredFiles.wrongValue(files.shown(path), "family", family, meant), slip);
                } else if (!meantRelease.equals(release)) {
                    report(path, IgnoredFiles.wrongValue(files.shown(path), "release", release, meantRelease), slip);
                } else {
                    endings(path, name);
                }
            }
        }
    }

    private String family(String written) {
        return values.near("family", written).orElseGet(() -> values.meant("family", written));
    }

    /** @param concerns whether a node of the run has the module */
    private void requiresKey(String key, Origin place, boolean concerns) {
        if (key.equals(Requires.ALL) || key.equals(Requires.ALSO_ALL)) {
            return;
        }
        String[] parts = key.split("/", -1);
        String family = family(parts[0]);
        boolean known =
                values.has("family", family) || OsRelease.family(family).isPresent() || OTHER_FAMILIES.contains(family);
        String hint = null;
        boolean slip = Stream.of(Requires.ALL, Requires.ALSO_ALL)
                .anyMatch(all -> key.equalsIgnoreCase(all) || NameTypos.isOneEdit(key, all));
        if (!known || parts.length > 2) {
            List<String> keys = new ArrayList<>(List.of(Requires.ALL, Requires.ALSO_ALL));
            keys.addAll(OsRelease.knownFamilies());
            hint = Suggest.nearest(family, keys)
                    .filter(near -> !near.equals(family))
                    .map(near -> Messages.text("Suggest.didYouMean", near))
                    .orElse(Messages.text("IgnoredModules.requiresHint"));
        } else if (values.mayHave("family", family)) {
            String meant = parts.length == 1 ? family : family + "/" + release(family, parts[1]);
            hint = meant.equals(key) ? null : Messages.text("Suggest.didYouMean", meant);
            slip = values.has("family", family)
                    && (parts.length == 1 || values.has("release", release(family, parts[1])));
        }
        if (hint != null) {
            Problem problem = Problem.of(
                            ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("IgnoredModules.requires", key))
                    .withPath(KeyPath.of(key))
                    .withHint(hint);
            boolean own = concerns && !UsedKeys.isForOthers(place);
            found.add(Mistake.of(problem, slip && own, key).changing(path -> own));
        }
    }

    /** Unlike a file name, a key must have the whole release. */
    private String release(String family, String written) {
        List<OsFacts> systems = values.systems().stream()
                .filter(os -> os.family().equals(family))
                .toList();
        return systems.stream().anyMatch(os -> os.release().equals(written))
                ? written
                : systems.stream()
                        .filter(os -> os.major().equals(written))
                        .map(OsFacts::release)
                        .sorted()
                        .findFirst()
                        .orElse(values.meant("release", written));
    }
}
