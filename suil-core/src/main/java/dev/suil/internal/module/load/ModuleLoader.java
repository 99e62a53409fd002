package dev.suil.internal.module.load;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.CodeDigest;
import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.FormatTwoValues;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.config.ConfigSchema;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.java.JavaModules;
import dev.suil.internal.module.yaml.YamlModules;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.RequiredLibrary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.YamlFiles;
import dev.suil.internal.template.eval.RenderRules;
import dev.suil.internal.workspace.Edition;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.workspace.ModuleSource;
import dev.suil.internal.workspace.ModulesFile;
import dev.suil.internal.workspace.Requires;
import dev.suil.internal.workspace.WorkspaceFiles;
import dev.suil.module.Module;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads the code of modules. A module that has only data has nothing to load. Thread-safe. Every call loads the modules
 * again, so keep the result for the whole run.
 */
public final class ModuleLoader {

    private final Map<String, TypeRecord> types;
    private final ModuleHomes homes;
    private final ModulesFile modules;
    private final boolean job;

    /** Loads the modules of {@code workspace} as they were when it was opened. */
    public ModuleLoader(LayeredWorkspace workspace) {
        this(workspace.moduleHomes());
    }

    /** Loads modules with the installed resource types. */
    public ModuleLoader(ModuleHomes homes) {
        this(
                homes,
                TypeRecord.installed(
                        homes.surroundings().loader(), homes.surroundings().types()));
    }

    /** Loads modules with only these resource types. */
    public ModuleLoader(ModuleHomes homes, List<TypeRecord> types) {
        this(homes, types, false);
    }

    private ModuleLoader(ModuleHomes homes, Collection<TypeRecord> types, boolean job) {
        this.job = job;
        Map<String, TypeRecord> byName = new TreeMap<>();
        types.forEach(type -> byName.put(type.name(), type));
        this.types = Collections.unmodifiableMap(byName);
        this.homes = homes;
        this.modules = homes.modules();
    }

    /** Returns a copy that loads the modules for a job if {@code job} is true. A command then needs no condition. */
    public ModuleLoader forJob(boolean job) {
        return new ModuleLoader(homes, types.values(), job);
    }

    /**
     * Loads the module {@code name}.
     *
     * @return empty if it has only data
     * @throws SuilException if it cannot be loaded, with every problem found
     */
    public Optional<LoadedModule> load(String name) {
        return Optional.ofNullable(loadAll(List.of(name)).get(name));
    }

    /**
     * The result of loading modules.
     *
     * @param modules the modules by name, in the requested order, excluding data-only modules
     * @param broken the names of the modules with problems; {@code modules} contains the parts that could be read
     * @param problems the problems found in all modules
     * @param complete whether all Java code was loaded; if not, some modules declare nothing
     */
    public record Loaded(
            Map<String, LoadedModule> modules, Set<String> broken, List<Problem> problems, boolean complete) {

        /** The modules without problems. */
        public Map<String, LoadedModule> correct() {
            Map<String, LoadedModule> correct = new LinkedHashMap<>(modules);
            correct.keySet().removeAll(broken);
            return correct;
        }
    }

    /**
     * Loads modules.
     *
     * @return the modules by name, in the requested order, excluding data-only modules
     * @throws SuilException if any module cannot be loaded; lists the problems in all modules
     */
    public Map<String, LoadedModule> loadAll(Collection<String> names) {
        Loaded loaded = load(names, true);
        SuilException.throwIfAny(loaded.problems());
        return loaded.modules();
    }

    /**
     * Loads as many of the named modules as possible.
     *
     * @param java whether to load Java code; if not, a Java module can only be checked
     */
    public Loaded load(Collection<String> names, boolean java) {
        Problems problems = new Problems();
        problems.addAll(modules.problems());
        Map<String, ModuleFolder> folders = new LinkedHashMap<>();
        names.forEach(name -> folder(name, problems).ifPresent(folder -> folders.put(name, folder)));
        problems.addAll(codeInSources(names));
        Map<String, TypeRecord> all = new TreeMap<>(types);
        List<ModuleFolder> withTypes = new ArrayList<>(folders.values());
        required(names).forEach(name -> folder(name, new Problems()).ifPresent(withTypes::add));
        boolean complete = java || withTypes.stream().noneMatch(ModuleLoader::hasJars);
        if (java) {
            withTypes.forEach(folder -> addTypes(folder, all, problems));
        }
        Loading loading = new Loading(all, complete, java, problems);
        Map<String, LoadedModule> loaded = new LinkedHashMap<>();
        Set<String> broken = new LinkedHashSet<>();
        Map<String, Alone> ready = new HashMap<>();
        homes.surroundings()
                .workers()
                .map(
                        folders.values().stream().filter(ModuleFolder::ready).toList(),
                        folder -> Map.entry(folder.name(), alone(folder, loading)))
                .forEach(one -> ready.put(one.getKey(), one.getValue()));
        folders.forEach((name, folder) -> {
            int before = problems.list().size();
            Alone done = ready.get(name);
            problems.addAll(done == null ? List.of() : done.problems());
            (done == null ? load(folder, loading) : done.module()).ifPresent(module -> loaded.put(name, module));
            if (problems.list().size() > before) {
                broken.add(name);
            }
        });
        boolean withCode = loaded.values().stream().noneMatch(CheckedModule.class::isInstance);
        return new Loaded(Collections.unmodifiableMap(loaded), broken, problems.list(), withCode);
    }

    /**
     * The state shared by modules that are loaded together.
     *
     * @param types the resource types that they can use
     * @param complete whether {@code types} is complete; if not, there may be others in jars that are not loaded
     * @param java whether to load Java code
     */
    private record Loading(Map<String, TypeRecord> types, boolean complete, boolean java, Problems problems) {}

    private record Alone(Optional<LoadedModule> module, List<Problem> problems) {}

    /** Loads a module without touching shared state, so that several can be loaded at the same time. */
    private Alone alone(ModuleFolder folder, Loading loading) {
        Problems own = new Problems();
        Optional<LoadedModule> module =
                load(folder, new Loading(loading.types(), loading.complete(), loading.java(), own));
        return new Alone(module, own.list());
    }

    /** A source provides only data. Its module would be taken for one without code, and nothing would be applied. */
    private List<Problem> codeInSources(Collection<String> names) {
        if (homes.surroundings().sources().isEmpty()) {
            return List.of();
        }
        WorkspaceFiles files = new WorkspaceFiles(homes, homes.surroundings().sources());
        return names.stream()
                .filter(name -> !homes.code().containsKey(name))
                .map(name -> "modules/" + name + "/" + ModuleFolder.YAML)
                .filter(path -> !files.isFile(path) && !files.isFile(YamlFiles.asYml(path)) && files.isInSource(path))
                .map(path -> Problem.of(
                                ProblemCode.MODULE_CODE, Origin.file(path), Messages.text("ModuleLoader.codeInSource"))
                        .withHint(Messages.text("ModuleLoader.codeInSourceHint")))
                .toList();
    }

    private static boolean hasJars(ModuleFolder folder) {
        try {
            return folder.code().stream().anyMatch(ModuleLoader::isJar);
        } catch (IOException e) {
            return false; // loading the module reports it
        }
    }

    /** Returns the named modules that contain jars. A jar may provide a module, resource types, or both. */
    public Set<String> withJars(Collection<String> names) {
        Set<String> found = new LinkedHashSet<>();
        for (String name : names) {
            if (folder(name, new Problems()).filter(ModuleLoader::hasJars).isPresent()) {
                found.add(name);
            }
        }
        return found;
    }

    private Optional<ModuleFolder> folder(String name, Problems problems) {
        return homes.find(name, problems).map(home -> ModuleFolder.of(home, job));
    }

    /** The other modules that {@code names} require, directly or indirectly. Their resource types can be used. */
    private Set<String> required(Collection<String> names) {
        WorkspaceFiles files = new WorkspaceFiles(homes, List.of());
        Set<String> known = new LinkedHashSet<>(names);
        Deque<String> ahead = new ArrayDeque<>(names);
        while (!ahead.isEmpty()) {
            for (String required : Requires.read(files, ahead.remove(), new Problems())
                    .on(Requires.ALL)
                    .keySet()) {
                if (known.add(required)) {
                    ahead.add(required);
                }
            }
        }
        known.removeAll(Set.copyOf(names));
        return known;
    }

    /** Adds the resource types from a module's jars. All modules loaded with it can use them. */
    private void addTypes(ModuleFolder folder, Map<String, TypeRecord> all, Problems problems) {
        try {
            List<String> jars =
                    folder.code().stream().filter(ModuleLoader::isJar).toList();
            if (jars.isEmpty() || !pointers(folder, jars).isEmpty() || !check(folder, jars, new Problems())) {
                return;
            }
            for (TypeRecord type : JavaModules.types(homes.surroundings(), folder, jars, problems)) {
                if (all.putIfAbsent(type.name(), type) != null) {
                    problems.add(Problem.of(
                                    ProblemCode.MODULE_CODE,
                                    folder.place(jars.get(0)),
                                    Messages.text("ModuleLoader.duplicateType", type.name()))
                            .withHint(Messages.text("ModuleLoader.duplicateTypeHint")));
                }
            }
        } catch (IOException e) {
            // loading the module reports it
        }
    }

    /** The Git LFS pointers among the files that loading needs. */
    private static List<Problem> pointers(ModuleFolder folder, List<String> code) {
        List<String> yaml = List.of(folder.stored(ModuleFolder.YAML), folder.stored(ConfigSchema.FILE));
        return code.stream()
                .filter(path -> isJar(path) || path.endsWith(".java") || yaml.contains(path))
                .flatMap(path -> folder.notFetched(path).stream())
                .toList();
    }

    private static boolean isJar(String path) {
        return path.endsWith(".jar") && !path.contains("/");
    }

    private Optional<LoadedModule> load(ModuleFolder folder, Loading loading) {
        Problems problems = loading.problems();
        try {
            List<String> code = folder.code();
            List<Problem> out = new ArrayList<>(leadingOut(folder, code));
            out.addAll(pointers(folder, code));
            if (!out.isEmpty()) {
                problems.addAll(out);
                return Optional.empty();
            }
            if (homes.code().containsKey(folder.name())) {
                return load(folder, code, List.of(), List.of(), loading);
            }
            // A module.yaml can copy Java files to its hosts.
            List<String> sources = code.stream()
                    .filter(path -> path.endsWith(".java")
                            && !(path.matches("(?s)(files|templates)/.*")
                                    && code.contains(folder.stored(ModuleFolder.YAML))))
                    .toList();
            boolean yaml = code.contains(sources.isEmpty() ? folder.stored(ModuleFolder.YAML) : ModuleFolder.YAML);
            List<String> jars = code.stream().filter(ModuleLoader::isJar).toList();
            if (!yaml && sources.isEmpty() && jars.isEmpty()) {
                return Optional.empty();
            }
            if (!sources.isEmpty() && (yaml || !jars.isEmpty())) {
                String first = yaml ? ModuleFolder.YAML : sources.get(0);
                String second = yaml && !sources.isEmpty() ? sources.get(0) : jars.get(0);
                problems.add(Problem.of(
                                ProblemCode.MODULE_CODE, folder.place(second), Messages.text("ModuleLoader.mixedKinds"))
                        .withOther(folder.place(first))
                        .withHint(Messages.text("ModuleLoader.mixedKindsHint")));
                return Optional.empty();
            }
            return check(folder, sources.isEmpty() ? jars : sources, problems)
                    ? load(folder, code, sources, yaml ? List.of() : jars, loading)
                    : Optional.empty();
        } catch (IOException e) {
            problems.add(Problem.of(
                    ProblemCode.WORKSPACE_UNREADABLE,
                    Origin.file(folder.shown()),
                    Messages.text("ModuleLoader.unreadable", e.getMessage())));
            return Optional.empty();
        }
    }

    /** Returns a problem for each link that points outside the module's folder, including links in data and tests. */
    public static List<Problem> leadingOut(ModuleHomes.Home home) throws IOException {
        ModuleFolder folder = ModuleFolder.of(home);
        return leadingOut(folder, folder.names(""));
    }

    /** A link must not point outside the module, because its target would become part of the module. */
    private static List<Problem> leadingOut(ModuleFolder folder, List<String> paths) throws IOException {
        String message = Messages.text("WorkspaceFiles.linkOutsideModule");
        return folder.leadingOut(paths).stream()
                .map(path -> Problem.of(ProblemCode.MODULE_CODE, folder.place(path), message))
                .toList();
    }

    /** Requires Java code from a repository to be pinned to a commit, because a tag can be moved. */
    private boolean check(ModuleFolder folder, List<String> java, Problems problems) {
        Optional<ModuleSource> unpinned = modules.all().entrySet().stream()
                .filter(source -> ModulesFile.module(source.getKey()).equals(folder.name()))
                .map(Map.Entry::getValue)
                .filter(source -> source instanceof ModuleSource.Git git && !git.pinned())
                .findFirst();
        if (!java.isEmpty() && unpinned.isPresent()) {
            problems.add(Problem.of(
                            ProblemCode.MODULE_CODE,
                            unpinned.get().place(),
                            Messages.text("ModuleLoader.javaNeedsCommit", folder.name()))
                    .withOther(folder.place(java.get(0)))
                    .withHint(Messages.text("ModuleLoader.pinHint")));
            return false;
        }
        return true;
    }

    private Optional<LoadedModule> load(
            ModuleFolder folder, List<String> code, List<String> sources, List<String> jars, Loading loading)
            throws IOException {
        Problems problems = loading.problems();
        int before = problems.list().size();
        folder.readAhead(code, homes.surroundings().workers());
        String digest = CodeDigest.of(folder, code);
        Optional<ConfigSchema> schema = schema(folder, problems);
        Configuration configuration =
                schema.<Configuration>map(known -> known::problems).orElse(Configuration.any());
        ModuleScope scope = new ModuleScope(
                ModuleScope.configurationKeys(folder, schema),
                schema.orElse(null),
                RenderRules.of(folder.ready() ? RenderRules.Author.READY_MODULE : RenderRules.Author.MODULE),
                null);
        @Nullable Module<?> own = homes.code().get(folder.name());
        JavaModules java = new JavaModules(homes.surroundings(), loading.types(), folder, digest, scope, configuration);
        Optional<LoadedModule> module;
        if (own != null) {
            module = Optional.of(java.ofProgram(own));
        } else if (!loading.java() && !(sources.isEmpty() && jars.isEmpty())) {
            module = Optional.of(new CheckedModule(folder.name(), digest, configuration));
        } else if (!sources.isEmpty()) {
            module = java.ofSources(sources, problems);
        } else if (!jars.isEmpty()) {
            module = java.ofJars(jars, problems);
        } else {
            module = Optional.of(new YamlModules(
                            folder, digest, scope, configuration, new FormatTwoValues(homes.edition() == Edition.FIRST))
                    .load(folder.ready() ? types : loading.types(), loading.complete(), problems));
        }
        boolean readable = jars.isEmpty() && sources.isEmpty(); // a module.yaml can be checked further
        return problems.list().size() > before && !readable ? Optional.empty() : module;
    }

    /** A Java module whose code is not loaded. It is only checked against its schema, and declares nothing. */
    private record CheckedModule(String name, String digest, Configuration rules) implements LoadedModule {

        @Override
        public List<Problem> check(Mapping configuration) {
            return rules.problems(configuration);
        }

        @Override
        public Declarations declare(
                Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force) {
            SuilException.throwIfAny(check(configuration));
            return new Declarations(List.of(), Map.of());
        }
    }

    private static Optional<ConfigSchema> schema(ModuleFolder folder, Problems problems) throws IOException {
        Optional<byte[]> bytes = folder.read(".", ConfigSchema.FILE);
        return bytes.isEmpty()
                ? Optional.empty()
                : RequiredLibrary.VALIDATOR.using(() -> ConfigSchema.read(
                        folder.name(),
                        bytes.get(),
                        folder.place(ConfigSchema.FILE).file(),
                        folder.ready(),
                        problems));
    }
}
