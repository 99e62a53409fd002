package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.plan.Declarations;
import dev.suil.internal.types.NixosType;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A module whose code is loaded. It declares the resources for a node. */
public interface LoadedModule {

    String name();

    /** {@code sha256:...} of the module's code: everything in its folder except data, tests, Markdown and VCS files. */
    String digest();

    /** The names of the resource types that the module uses; empty if they are unknown, as for a module in Java. */
    default Set<String> usedTypes() {
        return Set.of();
    }

    /** Whether only Nix reads the configuration. Nix gets no secrets, and its lookups search the whole workspace. */
    default boolean isOnlyNix() {
        return usedTypes().equals(Set.of(NixosType.NAME));
    }

    /**
     * The problems of the module with {@code configuration} on every host: values that its schema does not allow,
     * unknown names in strings, conditions and templates, and missing files. They depend neither on the OS nor on the
     * state of a host, and have no node. {@link #declare} reports them too.
     */
    default List<Problem> check(Mapping configuration) {
        return List.of();
    }

    /**
     * Renders the file {@code template} of {@code templates/}, with digests instead of secrets: once for each resource
     * that uses it, or once on its own if no resource does.
     *
     * @throws dev.suil.SuilException if there is no such template, or it cannot be rendered
     */
    default List<Rendering> render(String template, Mapping configuration, NodeContext node) {
        return List.of();
    }

    /**
     * The facts that must be in {@link NodeContext#facts} before {@link #declare} is called.
     *
     * @throws dev.suil.SuilException if the configuration is wrong, with every problem found
     */
    default Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
        return Set.of();
    }

    /** The facts of the host that the module uses by name: maps, lists, strings, numbers, booleans and null. */
    default Map<String, @Nullable Object> facts(Mapping configuration, NodeContext node) {
        return Map.of();
    }

    /** This module, but with {@code facts} as the result of {@link #facts}: it then does not ask the host. */
    default LoadedModule assuming(Map<String, @Nullable Object> facts) {
        return this;
    }

    /**
     * The resources that the module declares for a node. Called with the digests of secrets, and during an apply once
     * more with their plain texts.
     *
     * @param configuration the module's resolved configuration
     * @param reveal returns the string to use for a secret: {@link Secret#digest}, or its plain text
     * @throws dev.suil.SuilException if the configuration or a template is wrong, with every problem found
     */
    Declarations declare(Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force);

    /**
     * A template that was rendered for a node.
     *
     * @param use the resource that uses it, such as {@code file /etc/motd}; empty if no resource does
     */
    record Rendering(String use, String text) {}
}
