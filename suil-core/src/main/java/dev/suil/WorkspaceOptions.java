package dev.suil;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.data.KeyPath;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.secret.SecretVariables;
import dev.suil.internal.secret.SuppliedSecret;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.threads.Workers;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.internal.workspace.PretendedSystems;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.module.Module;
import dev.suil.resource.ResourceType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a program can give to {@link Suil#open(Path, WorkspaceOptions)} in place of what the process supplies. Immutable:
 *
 * <pre>{@code
 * WorkspaceOptions options = WorkspaceOptions.defaults().withState(Path.of("/var/lib/app/suil"));
 * }</pre>
 */
public final class WorkspaceOptions {

    private @Nullable Path state;
    private @Nullable Path cache;
    private List<LayerSource> sources = List.of();
    private ClassLoader loader = WorkspaceOptions.class.getClassLoader();
    private List<Class<? extends ResourceType>> types = List.of();
    private @Nullable Executor executor;
    private List<SuppliedSecret> secrets = List.of();
    private SecretVariables variables = SecretVariables.NONE;
    private Map<String, Module<?>> modules = Map.of();
    private PretendedSystems systems = PretendedSystems.NONE;

    private WorkspaceOptions() {}

    /** The options of {@link Suil#open(Path)}. */
    public static WorkspaceOptions defaults() {
        return new WorkspaceOptions();
    }

    /** Returns a modified copy. Fields are set only here, before the copy is published. */
    private WorkspaceOptions with(Consumer<WorkspaceOptions> change) {
        WorkspaceOptions copy = new WorkspaceOptions();
        copy.state = state;
        copy.cache = cache;
        copy.sources = sources;
        copy.loader = loader;
        copy.types = types;
        copy.executor = executor;
        copy.secrets = secrets;
        copy.variables = variables;
        copy.modules = modules;
        copy.systems = systems;
        change.accept(copy);
        return copy;
    }

    /**
     * Keeps {@code facts} and {@code .runs} in this folder, so that nothing is written to the workspace. A node without
     * facts there uses those in the workspace.
     */
    public WorkspaceOptions withState(Path folder) {
        return with(copy -> copy.state = Objects.requireNonNull(folder, "folder"));
    }

    /** Keeps modules from Git and compiled classes in this folder. The default is that of {@code suil install}. */
    public WorkspaceOptions withCache(Path folder) {
        return with(copy -> copy.cache = Objects.requireNonNull(folder, "folder"));
    }

    /** Adds a source of layers. It is an error if two sources, or a source and a file, provide the same layer. */
    public WorkspaceOptions withSource(LayerSource source) {
        return with(copy -> copy.sources = plus(sources, source));
    }

    /**
     * Looks for resource types in this loader, and lets modules in Java use its classes. The default is suil's own.
     *
     * @throws IllegalArgumentException if the loader does not see the same suil
     */
    public WorkspaceOptions withClassLoader(ClassLoader classes) {
        try {
            if (Class.forName(WorkspaceOptions.class.getName(), false, classes) == WorkspaceOptions.class) {
                return with(copy -> copy.loader = classes);
            }
        } catch (ClassNotFoundException e) {
            // refused like a loader with another suil
        }
        throw new IllegalArgumentException(Messages.text("WorkspaceOptions.otherSuil", classes));
    }

    /**
     * Adds a resource type that all modules can use. It needs no entry in {@code META-INF/services}.
     *
     * @throws IllegalArgumentException if {@code type} is not a record with at least one component
     */
    public WorkspaceOptions withType(Class<? extends ResourceType> type) {
        if (!type.isRecord() || type.getRecordComponents().length == 0) {
            throw new IllegalArgumentException(
                    Messages.text("TypeRecord.notResourceType", type.getName(), ResourceType.class.getName()));
        }
        if (!type.getDeclaredConstructors()[0].trySetAccessible()) {
            throw new IllegalArgumentException(
                    Messages.text("WorkspaceOptions.closedType", type.getName(), type.getPackageName()));
        }
        return with(copy -> copy.types = plus(types, type));
    }

    /**
     * Resolves and checks on this executor and on the calling thread. The default is Java's common pool, or only the
     * calling thread if there is a {@linkplain #withSource source}.
     */
    public WorkspaceOptions withExecutor(Executor threads) {
        return with(copy -> copy.executor = Objects.requireNonNull(threads, "threads"));
    }

    /**
     * Sets a value for all nodes, above all layers, and treats it like an {@code !ENC} value. It needs no age key.
     * Each call counts as a new value for saved plans and for commands that run when a value changes.
     *
     * @param path a dotted path, such as {@code app.db.password}
     * @throws IllegalArgumentException if {@code path} is no key below a module or {@code deployment}, or the value is empty
     */
    public WorkspaceOptions withSecret(String path, String value) {
        return withSecret(path, value, UUID.randomUUID().toString());
    }

    /**
     * Like {@link #withSecret(String, String)}, for a value whose changes you can name.
     *
     * @param version differs whenever the value does, like the version number in a vault. It is not kept secret
     */
    public WorkspaceOptions withSecret(String path, String value, String version) {
        // A message never repeats an argument that may be the value in the wrong place.
        KeyPath parsed = KeyPath.parse(path)
                .filter(keys -> keys.segments().size() > 1)
                .orElseThrow(() -> new IllegalArgumentException(Messages.text("WorkspaceOptions.secretPath")));
        if (value == null || value.isEmpty()) { // as when a variable is not set
            throw new IllegalArgumentException(Messages.text("WorkspaceOptions.emptySecret", path));
        }
        SuppliedSecret secret = new SuppliedSecret(parsed, value, Objects.requireNonNull(version, "version"));
        List<SuppliedSecret> others =
                secrets.stream().filter(other -> !other.path().equals(parsed)).toList();
        return with(copy -> copy.secrets = plus(others, secret));
    }

    /**
     * Supplies the values of {@code !ENV} secrets, for example with {@code System::getenv}. By default no variable is set.
     * Resolving never asks for a value. A run asks before it connects, possibly from other threads.
     *
     * @param values returns the value for a name; null if it is not set. The message of an exception is shown
     */
    public WorkspaceOptions withEnvironment(Function<String, @Nullable String> values) {
        return with(copy -> copy.variables = new SecretVariables(Objects.requireNonNull(values, "values")));
    }

    /** Gives the module {@code name} its code. If it also has a folder, its data, templates and files are used. */
    public WorkspaceOptions withModule(String name, Module<?> code) {
        Map<String, Module<?>> more = new LinkedHashMap<>(modules);
        more.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(code, "code"));
        return with(copy -> copy.modules = more);
    }

    /**
     * Pretends that some nodes have this OS, to see what a move to it would change. It wins over every other source of a
     * node's OS, but a node whose architecture is known keeps that. Such a workspace cannot be used with real hosts.
     *
     * @param pattern a glob over node names, such as {@code web-*}. If several match a node, the last wins. If it matches no
     *     node, resolving reports an error
     */
    public WorkspaceOptions withOs(String pattern, OsFacts os) {
        return with(copy -> copy.systems = systems.with(pattern, Objects.requireNonNull(os, "os")));
    }

    LayeredWorkspace addModules(LayeredWorkspace workspace) {
        LayeredWorkspace all = workspace;
        for (Map.Entry<String, Module<?>> module : modules.entrySet()) {
            all = all.with(module.getKey(), module.getValue());
        }
        return all;
    }

    private static <T> List<T> plus(List<T> list, T item) {
        List<T> longer = new ArrayList<>(list);
        longer.add(item);
        return List.copyOf(longer);
    }

    Surroundings of(Path workspace) {
        return new Surroundings(
                cache == null ? CacheFolder.standard(System.getenv()) : cache,
                state == null ? workspace : state,
                sources,
                loader,
                types,
                executor != null ? new Workers(executor) : sources.isEmpty() ? Workers.COMMON : Workers.CALLER,
                secrets,
                variables,
                systems);
    }

    /** Names the secrets, but does not show them. */
    @JsonValue
    @Override
    public String toString() {
        return "WorkspaceOptions[state=" + state + ", cache=" + cache + ", secrets=" + secrets + "]";
    }
}
