package dev.suil.internal.diff;

import dev.suil.Node;
import dev.suil.data.Origin;
import dev.suil.data.Written;
import dev.suil.diff.Difference;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.revision.FileTree;
import dev.suil.internal.revision.Revision;
import dev.suil.internal.text.YamlFiles;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the places that were edited between two workspaces. Thread-safe. */
final class Edits {

    private final LayeredWorkspace before;
    private final LayeredWorkspace after;
    private final Map<String, Optional<Edit>> files = new ConcurrentHashMap<>();

    /** @param traces texts by which the edit can be recognised in what it changes */
    record Edit(Difference.Cause place, List<String> traces) {}

    Edits(LayeredWorkspace before, LayeredWorkspace after) {
        this.before = before;
        this.after = after;
    }

    /** Where a value was changed. If neither of its places was edited, the node has got other layers. */
    List<Edit> of(ValueEdit edit, Node node) {
        Origin now = edit.after() == null ? null : edit.after().origin();
        Origin old = edit.before() == null ? null : edit.before().origin();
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
                .flatMap(path -> file(path).or(() -> file(YamlFiles.asYml(path))).stream())
                .toList();
    }

    private boolean isEdited(String file) {
        return Revision.covers(file) && file(file).isPresent();
    }

    Optional<Edit> file(String path) {
        return files.computeIfAbsent(path, unused -> {
            try {
                return between(
                        path,
                        read(before.data().revision().files(), path),
                        read(after.data().revision().files(), path));
            } catch (IOException e) {
                return Optional.empty(); // resolving has reported it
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
                    between(shown, was, is).ifPresent(edits::add);
                } else if (from.files().entry(path).executable()
                                != to.files().entry(path).executable()
                        || !Objects.equals(
                                from.files().entry(path).link(),
                                to.files().entry(path).link())) {
                    edits.add(new Edit(new Difference.Cause(shown, 0, false), List.of()));
                }
            }
        } catch (IOException e) {
            edits.add(new Edit(new Difference.Cause(to.shown(), 0, false), List.of()));
        }
        // Nobody edits a module in the cache: its version was changed.
        return edits.isEmpty() || Revision.covers(to.shown())
                ? edits
                : file(ModulesFile.FILE).map(List::of).orElse(edits);
    }

    /** Nix also reads the trees that are no code for suil. */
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

    /** The first line that differs. */
    private static Optional<Edit> between(String file, Optional<Bytes> was, Optional<Bytes> is) {
        if (was.equals(is)) {
            return Optional.empty();
        }
        List<String> old = lines(was);
        List<String> now = lines(is);
        int line = 0;
        while (line < Math.min(old.size(), now.size()) && old.get(line).equals(now.get(line))) {
            line++;
        }
        boolean whole = old.isEmpty() || now.isEmpty();
        boolean deleted = is.isEmpty() || line < old.size() && now.size() < old.size() && !now.contains(old.get(line));
        List<String> traces = Stream.concat(
                        old.stream().skip(line).limit(1),
                        now.stream().skip(line).limit(1))
                .map(String::strip)
                .toList();
        return Optional.of(new Edit(new Difference.Cause(file, whole ? 0 : line + 1, deleted), traces));
    }

    private static List<String> lines(Optional<Bytes> content) {
        String text = content.filter(Bytes::isInMemory)
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                .orElse("");
        return text.indexOf('\0') >= 0 ? List.of() : text.lines().toList();
    }

    /** The causes of each difference. An edit whose text shows in some differences is not named for the others. */
    static List<List<Difference.Cause>> assigned(List<Difference> differences, List<Edit> edits) {
        List<Difference.Cause> all = edits.stream().map(Edit::place).distinct().toList();
        if (all.size() < 2 || differences.size() < 2) {
            return Collections.nCopies(differences.size(), all);
        }
        List<String> texts = differences.stream().map(Edits::changedText).toList();
        List<Set<Difference.Cause>> shown = texts.stream()
                .map(text -> edits.stream()
                        .filter(edit ->
                                edit.traces().stream().anyMatch(trace -> trace.length() > 2 && text.contains(trace)))
                        .map(Edit::place)
                        .collect(Collectors.toSet()))
                .toList();
        Set<Difference.Cause> anywhere = shown.stream().flatMap(Set::stream).collect(Collectors.toSet());
        return shown.stream()
                .map(own -> own.isEmpty()
                        ? all
                        : all.stream()
                                .filter(cause -> own.contains(cause) || !anywhere.contains(cause))
                                .toList())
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
