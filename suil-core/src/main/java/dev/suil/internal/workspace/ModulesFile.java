package dev.suil.internal.workspace;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code modules.yaml}: the modules of the workspace and where each comes from.
 *
 * @param present whether the file exists; without it the modules are the folders under {@code modules/}
 * @param sources the valid entries by module, in the file's order
 * @param versions other versions of modules, for some nodes: by module, then by limit, in the file's order
 * @param problems all problems in the file
 */
public record ModulesFile(
        boolean present,
        Map<String, ModuleSource> sources,
        Map<String, Map<String, ModuleSource.Git>> versions,
        List<Problem> problems) {

    private static final List<String> TOP_KEYS = List.of("modules", RepositoryList.KEY);
    private static final List<String> TRANSPORTS = List.of("https://", "ssh://", "git://", "file://");
    private static final Pattern HOST_AND_PATH =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*@[A-Za-z0-9][A-Za-z0-9.-]*:[^:].*");
    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+/-]*");

    /** The file, relative to the workspace. */
    public static final String FILE = "modules.yaml";

    /** The keys that a module can have. */
    public static final List<String> ENTRY_KEYS = List.of("builtin", "git", "version", "path", "commit");

    /** The limit for nodes that match no other limit. */
    static final String DEFAULT = "default";

    public ModulesFile {
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
        versions = Collections.unmodifiableMap(new LinkedHashMap<>(versions));
        problems = List.copyOf(problems);
    }

    /**
     * The name that identifies the code for {@code module} on a node. This is the module name, unless the file selects
     * a version for the node.
     */
    public String code(String module, String node, Map<String, String> labels) {
        for (Map.Entry<String, ModuleSource.Git> version :
                versions.getOrDefault(module, Map.of()).entrySet()) {
            Limit limit = Limit.of(version.getKey());
            if (limit.matches(node, labels) != limit.excludes()) {
                return code(module, version.getValue());
            }
        }
        return module;
    }

    private static String code(String module, ModuleSource.Git version) {
        return module + "@" + version.version();
    }

    /** The name of the module with this {@code code}. */
    public static String module(String code) {
        int at = code.indexOf('@');
        return at < 0 ? code : code.substring(0, at);
    }

    /** The sources of all modules and versions, keyed by module name or versioned name. */
    public Map<String, ModuleSource> all() {
        Map<String, ModuleSource> all = new LinkedHashMap<>(sources);
        versions.forEach((module, others) -> others.values().forEach(other -> all.put(code(module, other), other)));
        return all;
    }

    /** Reads the file in {@code workspace}. */
    public static ModulesFile read(Path workspace) {
        return read(new DiskFolder(workspace));
    }

    static ModulesFile read(FileTree workspace) {
        String name = workspace.stored(FILE);
        try {
            return workspace
                    .content(name, Revision.LARGE)
                    .map(bytes -> of(bytes.toArray(), name))
                    .orElseGet(() -> new ModulesFile(false, Map.of(), Map.of(), List.of()));
        } catch (IOException e) {
            Problem unreadable = Problem.of(
                    ProblemCode.WORKSPACE_UNREADABLE,
                    Origin.file(name),
                    Messages.text("ModulesFile.unreadable", e.getMessage()));
            return new ModulesFile(true, Map.of(), Map.of(), List.of(unreadable));
        }
    }

    /** Parses the file's content. */
    static ModulesFile of(byte[] content, String name) {
        Problems problems = new Problems();
        Map<String, ModuleSource> sources = new LinkedHashMap<>();
        Map<String, Map<String, ModuleSource.Git>> versions = new LinkedHashMap<>();
        ReadFile read = WorkspaceFiles.read(content, name, YamlReader::readPlain);
        problems.addAll(read.problems());
        if (read.root() instanceof Mapping root) {
            readTop(root, sources, versions, problems);
        } else if (read.root() instanceof Value root) {
            problems.add(bad(root.origin(), null, Messages.text("ModulesFile.expectedMapping", Kinds.one(root))));
        }
        addRequired(sources);
        return new ModulesFile(true, sources, versions, problems.list());
    }

    /** Adds the built-in modules that other built-in modules require. */
    private static void addRequired(Map<String, ModuleSource> sources) {
        Deque<String> ahead = new ArrayDeque<>(sources.keySet());
        while (!ahead.isEmpty()) {
            String name = ahead.remove();
            if (sources.get(name) instanceof ModuleSource.Builtin builtin) {
                for (String required : ReadyModules.required(name)) {
                    if (sources.putIfAbsent(required, new ModuleSource.Builtin(builtin.place())) == null) {
                        ahead.add(required);
                    }
                }
            }
        }
    }

    private static void readTop(
            Mapping root,
            Map<String, ModuleSource> sources,
            Map<String, Map<String, ModuleSource.Git>> versions,
            Problems problems) {
        Entries<Value> entries = root.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (entries.key(i).equals(RepositoryList.KEY)) {
                continue; // read last, so that it finds the names that are declared twice
            } else if (!entries.key(i).equals("modules")) {
                problems.add(unknown(entries.keyOrigin(i), KeyPath.of(entries.key(i)), TOP_KEYS));
            } else if (entries.value(i) instanceof Mapping modules) {
                for (int j = 0; j < modules.entries().size(); j++) {
                    readEntry(modules.entries(), j, sources, versions, problems);
                }
            } else if (!Contents.isNull(entries.value(i))) {
                problems.add(bad(
                        entries.value(i).origin(),
                        KeyPath.of("modules"),
                        Messages.text("ModulesFile.invalidModules", Kinds.one(entries.value(i)))));
            }
        }
        Value repos = entries.get(RepositoryList.KEY);
        if (repos != null && !Contents.isNull(repos)) {
            new RepositoryList(sources, problems).read(repos);
        }
    }

    private static void readEntry(
            Entries<Value> modules,
            int position,
            Map<String, ModuleSource> sources,
            Map<String, Map<String, ModuleSource.Git>> versions,
            Problems problems) {
        String name = modules.key(position);
        Origin place = modules.keyOrigin(position);
        KeyPath path = KeyPath.of("modules", name);
        if (!Names.isModule(name)) {
            problems.add(Problem.of(ProblemCode.WORKSPACE_NAME, place, Messages.text("ModuleNames.invalidName", name))
                    .withPath(path)
                    .withHint(Messages.text("Labels.nameHint")));
            return;
        }
        Value value = modules.value(position);
        if (Contents.isNull(value)) {
            sources.put(name, new ModuleSource.Local(place));
        } else if (value instanceof Mapping entry) {
            EntryReader reader = new EntryReader(entry, place, path, problems);
            Map<String, ModuleSource.Git> others = new LinkedHashMap<>();
            ModuleSource source = reader.read(others);
            if (source != null) {
                sources.put(name, source);
                if (!others.isEmpty()) {
                    versions.put(name, others);
                }
            }
        } else {
            problems.add(bad(value.origin(), path, Messages.text("ModulesFile.invalidModule", Kinds.one(value))));
        }
    }

    static Problem unknown(Origin place, KeyPath path, List<String> known) {
        String key = path.segments().get(path.segments().size() - 1);
        return Problem.of(ProblemCode.WORKSPACE_UNKNOWN_KEY, place, Messages.text("ModulesFile.unknownKey", key))
                .withPath(path)
                .withHint(Suggest.hint(key, known));
    }

    static Problem bad(Origin place, @Nullable KeyPath path, String message) {
        return Problem.of(ProblemCode.MODULE_SOURCE, place, message).withPath(path);
    }

    /** Reads the entry for one module. */
    private record EntryReader(Mapping entry, Origin place, KeyPath path, Problems problems) {

        /**
         * Returns the default source; null if anything in the entry is invalid.
         *
         * @param others receives the other versions, by limit
         */
        @Nullable
        ModuleSource read(Map<String, ModuleSource.Git> others) {
            Map<String, Scalar> texts = new LinkedHashMap<>();
            Map<String, Mapping> byLimit = new LinkedHashMap<>();
            int before = problems.list().size();
            readKeys(texts, byLimit);
            Mapping versions = byLimit.get("version");
            Mapping commits = byLimit.get("commit");
            if (versions == null && commits == null) {
                ModuleSource source = source(texts);
                return problems.list().size() > before ? null : source;
            }
            if (versions == null || texts.containsKey("commit")) {
                problems.add(bad(place, path, Messages.text("ModulesFile.limitsDiffer")));
                return null;
            }
            if (!versions.entries().has(DEFAULT)) {
                problems.add(
                        bad(versions.origin(), path.child("version"), Messages.text("ModulesFile.missingDefault")));
            }
            ModuleSource source = null;
            for (String limit : versions.entries().keys()) {
                Map<String, Scalar> one = new LinkedHashMap<>(texts);
                put(one, "version", limit, versions);
                if (commits != null) {
                    put(one, "commit", limit, commits);
                }
                ModuleSource of = source(one);
                if (problems.list().size() > before) {
                    return null;
                }
                if (limit.equals(DEFAULT)) {
                    source = of;
                } else if (of instanceof ModuleSource.Git git) {
                    others.put(limit, git);
                }
            }
            return source;
        }

        private void put(Map<String, Scalar> texts, String key, String limit, Mapping byLimit) {
            Value value = byLimit.entries().get(limit);
            if (value instanceof Scalar scalar && !scalar.isNull()) {
                texts.put(key, scalar);
            } else {
                Origin of = value == null ? byLimit.origin() : value.origin();
                problems.add(bad(of, path.child(key), Messages.text("ModulesFile.expectedStringForLimit", key, limit)));
            }
        }

        private @Nullable ModuleSource source(Map<String, Scalar> texts) {
            int before = problems.list().size();
            for (Map.Entry<String, Scalar> text : texts.entrySet()) {
                String wrong = wrong(text.getKey(), text.getValue().text());
                if (wrong != null) {
                    problems.add(bad(text.getValue().origin(), path.child(text.getKey()), wrong));
                }
            }
            Scalar builtin = texts.remove("builtin");
            boolean ready = builtin != null && Boolean.TRUE.equals(Truth.ofWord(builtin.text()));
            if (ready && !texts.isEmpty()) {
                problems.add(bad(place, path, Messages.text("ModulesFile.builtinWithKeys")));
                return null;
            }
            Scalar git = texts.get("git");
            Scalar version = texts.get("version");
            if (git == null && !texts.isEmpty()) {
                problems.add(bad(place, path, Messages.text("ModulesFile.needsGit")));
            } else if (git != null && version == null && !entry.entries().has("version")) {
                problems.add(bad(place, path, Messages.text("ModulesFile.missingVersion"))
                        .withHint(Messages.text("ModulesFile.versionHint")));
            }
            Scalar commit = texts.get("commit");
            if (version != null
                    && commit != null
                    && ModuleSource.Git.isCommit(version.text())
                    && !version.text().equals(commit.text())) {
                problems.add(bad(commit.origin(), path.child("commit"), Messages.text("ModulesFile.commitMismatch")));
            }
            if (problems.list().size() > before) {
                return null;
            }
            if (git == null || version == null) {
                return ready ? new ModuleSource.Builtin(place) : new ModuleSource.Local(place);
            }
            return new ModuleSource.Git(git.text(), version.text(), text(texts, "path"), text(texts, "commit"), place);
        }

        private void readKeys(Map<String, Scalar> texts, Map<String, Mapping> byLimit) {
            for (int i = 0; i < entry.entries().size(); i++) {
                String key = entry.entries().key(i);
                if (!ENTRY_KEYS.contains(key)) {
                    problems.add(unknown(entry.entries().keyOrigin(i), path.child(key), ENTRY_KEYS));
                } else if (entry.entries().value(i) instanceof Scalar scalar && !scalar.isNull()) {
                    texts.put(key, scalar);
                } else if (entry.entries().value(i) instanceof Mapping mapping
                        && (key.equals("version") || key.equals("commit"))) {
                    byLimit.put(key, mapping);
                } else {
                    Value value = entry.entries().value(i);
                    problems.add(bad(
                            value.origin(),
                            path.child(key),
                            Messages.text("ModulesFile.expectedString", key, Kinds.one(value))));
                }
            }
        }

        private static @Nullable String text(Map<String, Scalar> texts, String key) {
            Scalar scalar = texts.get(key);
            return scalar == null ? null : scalar.text();
        }
    }

    /** The problem with the value of {@code key}; null if it is valid. */
    static @Nullable String wrong(String key, String text) {
        if (text.startsWith("-")) {
            return Messages.text("ModulesFile.leadingDash", key);
        }
        return switch (key) {
            case "git" -> isUrl(text) ? null : Messages.text("ModulesFile.invalidUrl");
            case "builtin" -> Truth.ofWord(text) == null ? Messages.text("ModulesFile.invalidBuiltin", text) : null;
            case "version" -> isVersion(text) ? null : Messages.text("ModulesFile.invalidVersion", text);
            case "path" -> Names.isFilePath(text) ? null : Messages.text("ModulesFile.invalidPath");
            default -> ModuleSource.Git.isCommit(text) ? null : Messages.text("ModulesFile.invalidCommit");
        };
    }

    private static boolean isUrl(String text) {
        if (text.chars().anyMatch(c -> c <= ' ' || c == 0x7f)) {
            return false;
        }
        // ssh would read a host that starts with a dash as an option
        boolean hidesOption = text.contains("://-") || text.contains("@-");
        return HOST_AND_PATH.matcher(text).matches() || (startsWithTransport(text) && !hidesOption);
    }

    private static boolean startsWithTransport(String text) {
        return TRANSPORTS.stream().anyMatch(start -> text.startsWith(start) && text.length() > start.length());
    }

    private static boolean isVersion(String text) {
        return VERSION.matcher(text).matches()
                && !text.contains("..")
                && !text.contains("//")
                && !text.endsWith("/")
                && !text.endsWith(".lock");
    }
}
