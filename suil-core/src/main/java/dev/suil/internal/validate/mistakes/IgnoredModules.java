package dev.suil.internal.validate.mistakes;

import dev.suil.OsFacts;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.LoadedNode;
import dev.suil.internal.resolve.WorkspaceData;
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

    private static final String CODE = "module.yaml";
    private static final String PYTHON = "code/main.py";
    private static final List<String> FILES = List.of(CODE, "requires.yaml", "schema.yaml");

    /** Systems that are their own family. */
    private static final Set<String> OTHER_FAMILIES =
            Set.of("linux", "void", "slackware", "openwrt", "solus", "altlinux", "flatcar", "wolfi", "chimera", "guix");

    private final WorkspaceData data;
    private final WorkspaceFiles files;
    private final RunValues values;
    private final boolean everything;
    private final Set<String> withCode;
    private final List<Problem> warnings = new ArrayList<>();

    /** @param code if it is known, this checks the modules that no node has too, and the tests */
    IgnoredModules(WorkspaceData data, RunValues values, MistakeSearch.@Nullable Code code) {
        this.data = data;
        this.files = data.layers().files();
        this.values = values;
        this.everything = code != null;
        this.withCode = code == null ? Set.of() : code.modules();
    }

    List<Problem> of(Collection<LoadedNode> nodes) {
        values.modules().forEach((code, name) -> {
            if (everything || !isReady(code)) {
                python(data, code).ifPresentOrElse(warnings::add, () -> withoutCode(code, name, nodes));
            }
        });
        Set<String> codes = new TreeSet<>(values.modules().keySet());
        if (everything) {
            codes.addAll(data.modules().names());
        }
        boolean dataOnly = warnings.stream().anyMatch(warning -> warning.code() == ProblemCode.MODULE_DATA_ONLY);
        if (everything || dataOnly && !data.modules().hasFile()) {
            files.names("").forEach(name -> misnamed("", name, List.of(ModulesFile.FILE)));
        }
        files.hidden(ModulesFile.FILE).ifPresent(warnings::add);
        codes.stream().filter(code -> !isReady(code)).forEach(this::folder);
        return warnings;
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

    /** A run only warns about a data-only module that has the name of a ready module, or almost the name of a folder. */
    private void withoutCode(String code, String name, Collection<LoadedNode> nodes) {
        boolean elsewhere = data.modules().isFromElsewhere(name);
        if (data.requiresOthers(code)
                || (everything
                        ? withCode.contains(name) || withCode.contains(code)
                        : elsewhere || hasCode(data, code))) {
            return;
        }
        Optional<String> hint = data.modules().names().stream()
                .filter(other -> !data.modules().has(name) && other.equalsIgnoreCase(name))
                .findFirst()
                .map(other -> Messages.text("Suggest.didYouMean", other))
                .or(() -> ReadyModules.hint(name)
                        .filter(ready -> !elsewhere)
                        .map(ready -> data.modules().has(name)
                                ? Messages.text("IgnoredModules.builtinAndFolderHint", name)
                                : Messages.text("IgnoredModules.builtinHint", name)));
        if (hint.isEmpty() && everything && !data.otherReaders().used().isShared(name)) {
            hint = Optional.of(
                    Suggest.didYouMean(name, withCode).orElse(Messages.text("WorkspaceWarnings.dataOnlyHint", name)));
        }
        if (hint.isPresent()) {
            LoadedNode first = nodes.stream()
                    .filter(node ->
                            node.modules().stream().anyMatch(one -> one.name().equals(name)))
                    .findFirst()
                    .orElseThrow();
            Origin place = listed(first, name);
            warnings.add(
                    Problem.of(ProblemCode.MODULE_DATA_ONLY, place, Messages.text("WorkspaceWarnings.dataOnly", name))
                            .withNode(first.name())
                            .withPath(place == null ? null : KeyPath.of("modules"))
                            .withHint(hint.get()));
        }
    }

    /** Where {@code module} is listed for the node; null if another module requires it. */
    private @Nullable Origin listed(LoadedNode node, String module) {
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
                files.hidden(folder + YamlFiles.asYaml(name)).ifPresent(warnings::add);
            }
        }
        if (names.contains("data")) {
            moduleData(folder + "data");
        }
        if (everything && names.contains("tests")) {
            files.names(folder + "tests").forEach(name -> endings(folder + "tests/" + name, name));
        }
        data.layers().requires(code).value().keys().forEach(this::requiresKey);
    }

    /** Warns if {@code name} is almost one of the {@code known} names, and no file has that name. */
    private void misnamed(String folder, String name, List<String> known) {
        Optional<String> meant = NearNames.meant(name).map(RunValues::lower);
        if (meant.isEmpty()
                || name.startsWith(".")
                || known.contains(YamlFiles.asYaml(name))
                || !everything && NearNames.isPutAside(name)) {
            return;
        }
        String stem = stem(meant.get());
        Suggest.nearest(stem, known.stream().map(IgnoredModules::stem).toList())
                .filter(near -> near.equals(stem) || !files.isLayer(folder + near + YamlFiles.YAML))
                .ifPresent(near -> warnings.add(Problem.of(
                                ProblemCode.WORKSPACE_UNUSED_FILE,
                                Origin.file(files.shown(folder + name)),
                                Messages.text("IgnoredModules.name"))
                        .withHint(Messages.text("IgnoredFiles.endingHint", near + YamlFiles.YAML))));
    }

    private static String stem(String name) {
        return name.substring(0, name.length() - YamlFiles.YAML.length());
    }

    private void endings(String path, String name) {
        if (name.endsWith(YamlFiles.YML)) {
            files.hidden(YamlFiles.asYaml(path)).ifPresent(warnings::add);
        } else if (!name.startsWith(".") && !NearNames.isLayer(name) && (everything || !NearNames.isPutAside(name))) {
            NearNames.meant(name).ifPresent(meant -> warnings.add(IgnoredFiles.wrongEnding(files.shown(path), meant)));
        }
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
            }
        }
    }

    /** Warns about the YAML files at or below {@code path}, where a module has no layers. */
    private void misplaced(String path, int depth) {
        if (YamlFiles.isYaml(path)) {
            warnings.add(Problem.of(
                            ProblemCode.WORKSPACE_UNUSED_FILE,
                            Origin.file(files.shown(path)),
                            Messages.text("IgnoredModules.misplaced"))
                    .withHint(Messages.text("IgnoredModules.misplacedHint")));
        } else if (depth < 3 && files.isFolder(path)) {
            files.names(path).forEach(name -> misplaced(path + "/" + name, depth + 1));
        }
    }

    private void ofFamily(String folder, String family) {
        String meant = values.meant("family", family);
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
                if (!meant.equals(family)) {
                    warnings.add(IgnoredFiles.wrongValue(files.shown(path), "family", family, meant));
                } else if (!meantRelease.equals(release)) {
                    warnings.add(IgnoredFiles.wrongValue(files.shown(path), "release", release, meantRelease));
                } else {
                    endings(path, name);
                }
            }
        }
    }

    private void requiresKey(String key, Origin place) {
        if (key.equals(Requires.ALL) || key.equals(Requires.ALSO_ALL)) {
            return;
        }
        String[] parts = key.split("/", -1);
        String family = values.meant("family", parts[0]);
        boolean known =
                values.has("family", family) || OsRelease.family(family).isPresent() || OTHER_FAMILIES.contains(family);
        String hint = null;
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
        }
        if (hint != null) {
            warnings.add(
                    Problem.of(ProblemCode.WORKSPACE_UNUSED_KEY, place, Messages.text("IgnoredModules.requires", key))
                            .withPath(KeyPath.of(key))
                            .withHint(hint));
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
