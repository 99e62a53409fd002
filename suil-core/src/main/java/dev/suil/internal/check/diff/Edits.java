package dev.suil.internal.check.diff;

import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.diff.Difference;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.revision.FileTree;
import dev.suil.internal.workspace.revision.Revision;
import dev.suil.internal.workspace.yaml.YamlReader;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the places that were edited between two workspaces. Thread-safe. */
final class Edits {

    /** What only gives a resource its content. */
    private static final Pattern ASSET = Pattern.compile("modules/[^/]+/(files|templates)/");

    private final LayeredWorkspace before;
    private final LayeredWorkspace after;
    private final Map<String, List<Edit>> files = new ConcurrentHashMap<>();

    /** @param traces texts by which the edit can be recognised in what it changes */
    record Edit(Difference.Cause place, List<String> traces) {}

    Edits(LayeredWorkspace before, LayeredWorkspace after) {
        this.before = before;
        this.after = after;
    }

    /** Where a value was changed. If neither of its places was edited, the node has got other layers. */
    List<Edit> of(ValueEdit edit, Node node) {
        Origin now = edit.after() == null
                ? null
                : Objects.requireNonNullElse(edit.key(), edit.after().origin());
        Origin old = edit.before() == null
                ? null
                : Objects.requireNonNullElse(edit.key(), edit.before().origin());
        if (now != null && isEdited(now.file())) {
            return List.of(new Edit(new Difference.Cause(now.file(), now.line(), false), edit.traces()));
        } else if (old != null && isEdited(old.file())) {
            return List.of(new Edit(new Difference.Cause(old.file(), old.line(), true), edit.traces()));
        }
        Origin place = Objects.requireNonNull(now == null ? old : now);
        List<Edit> edits = new ArrayList<>(ofNode(node));
        if (!place.file().isEmpty()) {
            edits.add(new Edit(new Difference.Cause(place.file(), place.line(), now == null), edit.traces()));
        }
        return edits;
    }

    /** The edits in the files that give a node its role, labels, modules and phase. */
    List<Edit> ofNode(Node node) {
        WorkspaceData data = after.data();
        return Stream.of(data.nodeFile(node.name()), data.roleFile(node.role()), CommonFile.FILE, ModulesFile.FILE)
                .flatMap(path -> (file(path).isEmpty() ? file(YamlFiles.asYml(path)) : file(path)).stream())
                .toList();
    }

    private boolean isEdited(String file) {
        return Revision.covers(file) && !file(file).isEmpty();
    }

    List<Edit> file(String path) {
        return files.computeIfAbsent(path, unused -> {
            try {
                return FileEdits.between(
                        path,
                        read(before.data().revision().files(), path),
                        read(after.data().revision().files(), path));
            } catch (IOException e) {
                return List.of(); // resolving has reported it
            }
        });
    }

    private static Optional<Bytes> read(FileTree tree, String path) throws IOException {
        return tree.isFile(path) ? tree.content(path, Revision.LARGE) : Optional.empty();
    }

    /** The files of a module's code that differ. In its YAML files, comments and layout do not count. */
    List<Edit> ofCode(ModuleCode old, ModuleCode now) {
        ModuleFolder from = old.folder();
        ModuleFolder to = now.folder();
        if (from == null || to == null || from.ready() && to.ready()) {
            ModuleFolder only = from == null ? to : to == null ? from : null;
            return only == null
                    ? List.of()
                    : List.of(new Edit(new Difference.Cause(only.shown(), 0, to == null), List.of()));
        }
        List<Edit> edits = new ArrayList<>();
        try {
            for (String path : paths(from, to, now.isBuilt())) {
                Optional<Bytes> was = from.content("", path);
                Optional<Bytes> is = to.content("", path);
                String shown = to.shown() + "/" + path;
                if (!was.equals(is) && !(YamlFiles.isYaml(path) && !path.contains("/") && isSameYaml(was, is))) {
                    edits.addAll(FileEdits.between(shown, was, is));
                } else if (from.files().entry(path).executable()
                                != to.files().entry(path).executable()
                        || !Objects.equals(
                                from.files().entry(path).link(),
                                to.files().entry(path).link())) {
                    edits.add(FileEdits.whole(shown, false));
                }
            }
        } catch (IOException e) {
            edits.add(new Edit(new Difference.Cause(to.shown(), 0, false), List.of()));
        }
        // Nobody edits a module in the cache: its version was changed.
        return edits.isEmpty()
                        || Revision.covers(to.shown())
                        || file(ModulesFile.FILE).isEmpty()
                ? edits
                : file(ModulesFile.FILE);
    }

    /** Nix also reads the trees that are no code for suil. */
    /** The edits of the file that names the edition. */
    List<Edit> ofEdition() {
        return file(CommonFile.FILE);
    }

    private static Set<String> paths(ModuleFolder from, ModuleFolder to, boolean built) throws IOException {
        Set<String> paths = new TreeSet<>(from.code());
        paths.addAll(to.code());
        if (built) {
            Stream.concat(from.names("").stream(), to.names("").stream())
                    .filter(path -> !path.matches("(data|tests)/.*|result|.*\\.md"))
                    .forEach(paths::add);
        }
        return paths;
    }

    private static boolean isSameYaml(Optional<Bytes> one, Optional<Bytes> other) {
        List<Written> roots = Stream.concat(one.stream(), other.stream())
                .filter(Bytes::isInMemory)
                .flatMap(bytes -> Stream.ofNullable(
                        YamlReader.readPlain(bytes.toArray(), "").root()))
                .toList();
        return roots.size() == 2 && ValueEdit.isSame(roots.get(0), roots.get(1));
    }

    /** The causes of each difference. Those whose text shows in it come first. If there are any, those that show only in others are left out. */
    static List<List<Difference.Cause>> assigned(List<Difference> differences, List<Edit> edits) {
        List<Difference.Cause> all = edits.stream().map(Edit::place).distinct().toList();
        if (all.size() < 2) {
            return Collections.nCopies(differences.size(), all);
        }
        List<String> texts = differences.stream().map(Edits::changedText).toList();
        List<Set<Difference.Cause>> shown = texts.stream()
                .map(text -> edits.stream()
                        .filter(edit -> edit.traces().stream()
                                .anyMatch(trace -> (trace.length() > 2 || trace.matches("/.")) && text.contains(trace)))
                        .map(Edit::place)
                        .collect(Collectors.toSet()))
                .toList();
        Set<Difference.Cause> anywhere = shown.stream().flatMap(Set::stream).collect(Collectors.toSet());
        return IntStream.range(0, differences.size())
                .mapToObj(i -> {
                    Set<Difference.Cause> own = shown.get(i);
                    boolean hasContent =
                            differences.get(i).subject().matches("(?s)(file|directory|link|archive|module) .*")
                                    || differences.get(i).details().stream().anyMatch(detail -> detail.diff() != null);
                    List<Difference.Cause> likely = all.stream()
                            .filter(cause -> own.contains(cause)
                                    || (!anywhere.contains(cause)
                                                    || own.isEmpty()
                                                            && !cause.file().contains("/files/"))
                                            && (hasContent
                                                    || !ASSET.matcher(cause.file())
                                                            .find()))
                            .sorted(Comparator.comparing((Difference.Cause cause) -> !own.contains(cause))
                                    .thenComparing(anywhere::contains))
                            .toList();
                    return likely.isEmpty() ? all : likely;
                })
                .toList();
    }

    private static String changedText(Difference difference) {
        StringBuilder text = new StringBuilder(difference.subject());
        for (Difference.Detail detail : difference.details()) {
            text.append('\n').append(detail.from()).append('\n').append(detail.to());
            Objects.requireNonNullElse(detail.diff(), "")
                    .lines()
                    .filter(line -> line.startsWith("+") || line.startsWith("-"))
                    .forEach(line -> text.append('\n').append(line));
        }
        return text.toString();
    }
}
