package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and reads the files of a playbook, as Ansible does, but only below the project's folders and role paths. */
public final class ProjectFiles {

    /** Parses Ansible's YAML. */
    public interface Parser {
        /**
         * The content, with its secrets encrypted for suil; empty if no password decrypts the file.
         *
         * @throws SuilException if it is invalid
         */
        Optional<Value> document(Path file);

        /** Whether the string at {@code place} is no template. */
        boolean isUnsafe(Origin place);

        /** The path as messages show it. */
        String shown(Path file);
    }

    static final String VAULT = "$ANSIBLE_VAULT;";

    private final Parser parser;
    private final List<Path> roles;
    private final List<Path> collections;
    private final List<Path> allowed;
    private final Map<Path, Optional<Value>> documents = new HashMap<>();
    private final Map<Path, SuilException> invalid = new HashMap<>();
    private final Map<Path, Bytes> contents = new HashMap<>();

    /**
     * @param roles Ansible's {@code roles_path}
     * @param collections its {@code collections_path}
     */
    public ProjectFiles(Parser parser, List<Path> project, List<Path> roles, List<Path> collections) {
        this.parser = parser;
        this.roles = roles;
        this.collections = collections;
        this.allowed = Stream.of(project, roles, collections)
                .flatMap(List::stream)
                .map(ProjectFiles::real)
                .toList();
    }

    static SuilException invalid(Origin place, String message, @Nullable String hint) {
        return new SuilException(List.of(
                Problem.of(ProblemCode.IMPORT_BAD_SOURCE, place, message).withHint(hint)));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            return parent == null ? path : real(parent).resolve(name(path)).normalize();
        }
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    static Path folder(Path file) {
        return Objects.requireNonNullElse(file.getParent(), file);
    }

    String shown(Path file) {
        return parser.shown(file);
    }

    Object plain(Value value) {
        return Plain.mapStrings(Plain.of(value, parser::isUnsafe), AnsibleFacts::renamed);
    }

    boolean isInside(String path) {
        return path.startsWith("/") && !path.contains("\0") && isInside(Path.of(path));
    }

    private boolean isInside(Path path) {
        return allowed.stream().anyMatch(real(path)::startsWith);
    }

    private static SuilException outside(String name, Origin place) {
        return invalid(place, Messages.text("ProjectFiles.outside", name), Messages.text("ProjectFiles.outsideHint"));
    }

    /**
     * The file or folder {@code name} in the first of {@code folders} that has it.
     *
     * @throws SuilException if it is outside the project
     */
    Optional<Path> find(List<Path> folders, String name, Origin place) {
        if (name.isEmpty() || name.contains("\0")) {
            return Optional.empty();
        }
        List<Path> candidates =
                folders.stream().map(folder -> folder.resolve(name).normalize()).toList();
        Optional<Path> found = candidates.stream().filter(Files::exists).findFirst();
        if (name.startsWith("~")
                || found.map(List::of).orElse(candidates).stream().noneMatch(path -> isInside(path))) {
            throw outside(name, place);
        }
        return found;
    }

    /** @param near the folder of the role that needs it, or of the playbook */
    Optional<Path> role(String name, Path playbooks, Path near, List<Object> ownCollections, Origin place) {
        List<Path> installed = Plain.concat(List.of(playbooks.resolve("collections")), collections).stream()
                .map(folder -> folder.endsWith("ansible_collections") ? folder : folder.resolve("ansible_collections"))
                .toList();
        return Stream.concat(Stream.of(name), ownCollections.stream().map(collection -> collection + "." + name))
                .filter(full -> full.matches("\\w+\\.\\w+\\.\\w+"))
                .flatMap(full -> find(installed, full.replaceFirst("\\.(\\w+)\\.", "/$1/roles/"), place).stream())
                .findFirst()
                .or(() -> find(
                        Plain.concat(
                                Plain.concat(List.of(playbooks.resolve("roles")), roles), List.of(near, playbooks)),
                        name,
                        place))
                .filter(folder -> Stream.of(
                                "tasks",
                                "meta/main.yml",
                                "meta/main.yaml",
                                "defaults",
                                "vars",
                                "handlers",
                                "files",
                                "templates")
                        .anyMatch(part -> Files.exists(folder.resolve(part))));
    }

    /** The files of a part of a role, such as {@code defaults/main}: one file, or those in a folder. */
    List<Path> part(Path role, String name, Origin place) {
        return Stream.of(".yml", ".yaml", ".json", "")
                .flatMap(ending -> find(List.of(role), name + ending, place).stream())
                .findFirst()
                .map(found -> Files.isDirectory(found)
                        ? below(found).stream()
                                .filter(file -> name(file).matches("[^.].*\\.(ya?ml|json)"))
                                .toList()
                        : List.of(found))
                .orElse(List.of());
    }

    /** All regular files and empty folders below a folder. Links are followed. */
    List<Path> below(Path folder) {
        List<Path> found = new ArrayList<>();
        below(folder, List.of(), found);
        return found;
    }

    private void below(Path path, List<Path> open, List<Path> found) {
        Origin place = Origin.file(shown(path));
        if (!isInside(path)) {
            throw outside(name(path), place);
        } else if (open.contains(real(path))) {
            throw invalid(place, Messages.text("ProjectFiles.linkCycle"), Messages.text("ProjectFiles.linkCycleHint"));
        } else if (Files.isRegularFile(path)) {
            found.add(path);
        } else if (Files.isDirectory(path)) {
            try (Stream<Path> listed = Files.list(path)) {
                List<Path> entries = listed.sorted().toList();
                entries.forEach(entry -> below(entry, Plain.concat(open, List.of(real(path))), found));
                found.addAll(entries.isEmpty() ? List.of(path) : List.of());
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
    }

    private SuilException unreadable(Path file, IOException cause) {
        return invalid(Origin.file(shown(file)), Messages.text("ModulesFile.unreadable", cause.getMessage()), null);
    }

    Bytes bytes(Path file) {
        GapException.throwIf(!Files.isRegularFile(file), Messages.text("ProjectFiles.notFile", shown(file)));
        return contents.computeIfAbsent(file, any -> {
            try {
                return Bytes.ofFile(file);
            } catch (IOException e) {
                throw unreadable(file, e);
            }
        });
    }

    String text(Path file) {
        GapException.throwIf(
                bytes(file).length() > Contents.MAX_EXPANDED, Messages.text("ProjectFiles.tooLarge", shown(file)));
        return new String(bytes(file).toArray(), StandardCharsets.UTF_8);
    }

    boolean isEncrypted(Path file) {
        return new String(bytes(file).head(), StandardCharsets.ISO_8859_1).startsWith(VAULT);
    }

    private Value document(Path file) {
        if (invalid.containsKey(file)) {
            throw invalid.get(file);
        }
        try {
            return documents.computeIfAbsent(file, parser::document).orElseThrow(() -> locked(shown(file)));
        } catch (SuilException e) {
            invalid.put(file, e);
            throw e;
        }
    }

    static GapException locked(String what) {
        return new GapException(Messages.text("ProjectFiles.locked", what));
    }

    /** The content of a file of variables. */
    Entries<Value> variables(Path file) {
        return entries(document(file));
    }

    /** The plays or tasks in a file. */
    List<Value> items(Path file) {
        GapException.throwIf(isEncrypted(file), Messages.text("ProjectFiles.encryptedTasks", shown(file)));
        return items(document(file));
    }

    static List<Value> items(@Nullable Value value) {
        boolean blank = value instanceof Mapping mapping && mapping.entries().isEmpty();
        if (value != null && !Plain.isNull(value) && !blank && !(value instanceof Sequence)) {
            throw invalid(
                    value.origin(),
                    Messages.text("ProjectFiles.expectedList", Kinds.one(value)),
                    Messages.text("ProjectFiles.expectedListHint"));
        }
        return value instanceof Sequence list ? list.items() : List.of();
    }

    static Entries<Value> entries(@Nullable Value value) {
        if (value != null && !Plain.isNull(value) && !(value instanceof Mapping)) {
            throw invalid(
                    value.origin(),
                    Messages.text("ProjectFiles.expectedMapping", Kinds.one(value)),
                    Messages.text("ProjectFiles.expectedMappingHint"));
        }
        return value instanceof Mapping mapping ? mapping.entries() : Entries.empty();
    }

    /** The lines of the list item or key that starts at {@code place}. */
    List<String> excerpt(Path file, Origin place) {
        List<String> lines = TextFiles.withoutMark(text(file))
                .lines()
                .skip(Math.max(0, place.line() - 1))
                .toList();
        List<String> own = new ArrayList<>();
        int indent = lines.isEmpty() ? 0 : indent(lines.get(0));
        for (String line : lines) {
            if (!own.isEmpty()
                    && !line.isBlank()
                    && !line.strip().startsWith("#")
                    && indent(line) < Math.min(indent + 1, place.column() - 1)) {
                break;
            }
            own.add(line.substring(Math.min(indent, indent(line))));
        }
        while (own.size() > 1 && own.get(own.size() - 1).matches("\\s*|#.*")) {
            own.remove(own.size() - 1);
        }
        return own;
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }
}
