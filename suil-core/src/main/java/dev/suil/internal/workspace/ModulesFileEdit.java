package dev.suil.internal.workspace;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes new versions and commits to {@code modules.yaml}, and does not change any other byte. */
public final class ModulesFileEdit {

    private final String text;
    private final String name;
    private final Mapping top;
    /** Sorted by descending offset, so that one replacement does not shift the others. */
    private final TreeMap<Integer, Replacement> replacements = new TreeMap<>(Comparator.reverseOrder());

    private ModulesFileEdit(String text, String name, Mapping top) {
        this.text = text;
        this.name = name;
        this.top = top;
    }

    /**
     * The new version of a module.
     *
     * @param version the new version
     * @param commit the commit of that version
     * @param pin whether to add the commit if the module has none
     */
    public record Move(String version, String commit, boolean pin) {}

    /** The commits to add to modules whose versions have limits, by module and limit. */
    private final Map<String, Map<String, String>> commits = new LinkedHashMap<>();

    private record Replacement(String old, String now) {}

    /**
     * Edits the file in {@code workspace}, updating either all modules or none.
     *
     * @param moves the new versions by module name
     * @throws SuilException if the file cannot be read or written, or has a version that cannot be edited
     */
    public static void move(Path workspace, Map<String, Move> moves) {
        if (moves.isEmpty()) {
            return;
        }
        String name = YamlFiles.stored(workspace, ModulesFile.FILE);
        Path file = workspace.resolve(name);
        try {
            byte[] before = Files.readAllBytes(file);
            byte[] after = edit(before, name, moves);
            write(file, after);
        } catch (IOException e) {
            throw failed(Origin.file(name), Messages.text("ModulesFileEdit.cannotEdit", e.getMessage()));
        }
    }

    /** The content of the file with the new versions. */
    static byte[] edit(byte[] bytes, String name, Map<String, Move> moves) {
        if (!(YamlReader.readPlain(bytes, name).root() instanceof Mapping top
                && (top.entries().get("modules") instanceof Mapping
                        || top.entries().has(RepositoryList.KEY)))) {
            throw failed(Origin.file(name), Messages.text("ModulesFileEdit.noModules"));
        }
        ModulesFileEdit edit = new ModulesFileEdit(new String(bytes, StandardCharsets.UTF_8), name, top);
        moves.forEach(edit::add);
        edit.commits.forEach(edit::addCommits);
        byte[] after = edit.replaced().getBytes(StandardCharsets.UTF_8);
        edit.check(after, moves);
        return after;
    }

    /** The mapping that has the version of {@code module}; null if there is none. */
    private @Nullable Mapping entry(String module) {
        return top.entries().get("modules") instanceof Mapping modules
                        && modules.entries().get(module) instanceof Mapping entry
                ? entry
                : RepositoryList.entryOf(top.entries().get(RepositoryList.KEY), module);
    }

    private void add(String code, Move move) {
        String module = ModulesFile.module(code);
        Mapping entry = entry(module);
        if (entry == null) {
            return;
        }
        if (entry.entries().get("version") instanceof Mapping versions) {
            addByLimit(code, entry, versions, move);
        } else {
            replace(entry.entries().get("version"), KeyPath.of("modules", module, "version"), move.version());
            Value commit = entry.entries().get("commit");
            if (commit != null) {
                replace(commit, KeyPath.of("modules", module, "commit"), move.commit());
            } else if (move.pin()) {
                addCommit(entry, move.commit());
            }
        }
    }

    /** Changes the version for each limit that uses {@code code}. */
    private void addByLimit(String code, Mapping entry, Mapping versions, Move move) {
        String module = ModulesFile.module(code);
        KeyPath path = KeyPath.of("modules", module, "version");
        for (String limit : versions.entries().keys()) {
            String version = text(versions.entries().get(limit));
            if (!code.equals(limit.equals(ModulesFile.DEFAULT) ? module : module + "@" + version)) {
                continue;
            }
            replace(versions.entries().get(limit), path.child(limit), move.version());
            if (entry.entries().get("commit") instanceof Mapping commits) {
                replace(commits.entries().get(limit), KeyPath.of("modules", module, "commit", limit), move.commit());
            } else if (move.pin()) {
                commits.computeIfAbsent(module, key -> new LinkedHashMap<>()).put(limit, move.commit());
            }
        }
    }

    /** Adds the new commits of a module whose versions have limits, before the versions. */
    private void addCommits(String module, Map<String, String> added) {
        Mapping entry = Objects.requireNonNull(entry(module));
        Mapping versions = (Mapping) Objects.requireNonNull(entry.entries().get("version"));
        String all = versions.entries().keys().stream()
                .map(limit -> '"' + limit + "\": "
                        + added.getOrDefault(limit, text(versions.entries().get(limit))))
                .collect(Collectors.joining(", ", "commit: {", "}"));
        Origin key = entry.entries().keyOrigin(entry.entries().indexOf("version"));
        boolean flow = text.startsWith("{", offset(entry.origin()));
        String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        replacements.put(
                offset(key), new Replacement("", all + (flow ? ", " : lineEnd + " ".repeat(key.column() - 1))));
    }

    private static String text(@Nullable Value value) {
        return value instanceof Scalar scalar ? scalar.text() : "";
    }

    /** Adds the commit after the version: in the same braces if there are any, otherwise as a new line. */
    private void addCommit(Mapping entry, String commit) {
        int position = entry.entries().indexOf("version");
        Origin key = entry.entries().keyOrigin(position);
        Scalar version = (Scalar) entry.entries().value(position);
        int end = offset(version.origin());
        boolean quoted = text.startsWith("'", end) || text.startsWith("\"", end);
        end += version.text().length() + (quoted ? 2 : 0);
        String addition = "commit: " + commit;
        if (text.startsWith("{", offset(entry.origin()))) {
            replacements.put(end, new Replacement("", ", " + addition));
        } else {
            String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
            replacements.put(lineEnd(end), new Replacement("", lineEnd + " ".repeat(key.column() - 1) + addition));
        }
    }

    private void replace(@Nullable Value value, KeyPath path, String now) {
        if (!(value instanceof Scalar scalar)) {
            throw failed(Origin.file(name), Messages.text("ModulesFileEdit.notString", path));
        }
        int offset = offset(scalar.origin());
        if (offset < text.length() && (text.charAt(offset) == '"' || text.charAt(offset) == '\'')) {
            offset++;
        }
        Replacement replacement = new Replacement(scalar.text(), now);
        Replacement other = replacements.put(offset, replacement);
        if (!text.startsWith(scalar.text(), offset) || (other != null && !other.equals(replacement))) {
            throw cannot(scalar.origin(), path, now);
        }
    }

    private static SuilException cannot(Origin place, KeyPath path, String now) {
        return new SuilException(List.of(
                Problem.of(ProblemCode.MODULE_SOURCE, place, Messages.text("ModulesFileEdit.cannotChangeValue", now))
                        .withPath(path)
                        .withHint(Messages.text("ModulesFileEdit.plainTextHint"))));
    }

    private int offset(Origin origin) {
        int offset = text.startsWith("\uFEFF") ? 1 : 0;
        for (int line = 1; line < origin.line(); line++) {
            int end = lineEnd(offset);
            offset = end + (text.startsWith("\r\n", end) ? 2 : 1);
        }
        for (int column = 1; column < origin.column() && offset < text.length(); column++) {
            offset += Character.charCount(text.codePointAt(offset));
        }
        return offset;
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    private String replaced() {
        StringBuilder edited = new StringBuilder(text);
        replacements.forEach((offset, replacement) ->
                edited.replace(offset, offset + replacement.old().length(), replacement.now()));
        return edited.toString();
    }

    /** Reads the edited file again, and checks that only the new versions and commits are different. */
    private void check(byte[] after, Map<String, Move> moves) {
        ModulesFile before = ModulesFile.of(text.getBytes(StandardCharsets.UTF_8), name);
        if (!summary(ModulesFile.of(after, name), Map.of()).equals(summary(before, moves))) {
            throw failed(Origin.file(name), Messages.text("ModulesFileEdit.cannotChangeVersions"));
        }
    }

    /** The repositories in {@code file} after {@code moves}, keyed by module and limit. */
    private static Map<String, String> summary(ModulesFile file, Map<String, Move> moves) {
        Map<String, String> summary = new LinkedHashMap<>();
        file.sources().forEach((module, source) -> summary.put(module, summary(source, moves.get(module))));
        file.versions()
                .forEach((module, versions) -> versions.forEach((limit, source) -> summary.put(
                        module + " " + limit, summary(source, moves.get(module + "@" + source.version())))));
        return summary;
    }

    private static String summary(ModuleSource source, @Nullable Move move) {
        if (!(source instanceof ModuleSource.Git git)) {
            return source.getClass().getSimpleName();
        }
        String version = git.version();
        @Nullable String commit = git.commit();
        if (move != null) {
            version = move.version();
            commit = commit != null || move.pin() ? move.commit() : null;
        }
        return git.url() + " " + git.path() + " " + version + " " + commit;
    }

    private static SuilException failed(Origin place, String message) {
        return new SuilException(List.of(Problem.of(ProblemCode.MODULE_SOURCE, place, message)));
    }

    /** If the file is a link, this writes to its target. */
    private static void write(Path file, byte[] bytes) throws IOException {
        Path target = file.toRealPath();
        Path made = Files.createTempFile(target.getParent(), ".modules-", ".yaml");
        try {
            Files.write(made, bytes);
            if (Files.getFileStore(target).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(made, Files.getPosixFilePermissions(target));
            }
            Files.move(made, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(made);
        }
    }
}
