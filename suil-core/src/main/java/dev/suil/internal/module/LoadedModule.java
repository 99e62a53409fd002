package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.types.prepared.PreparedType;
import dev.suil.module.Supports;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A module whose code is loaded. It declares the resources for a node. Its optional abilities are {@link ModuleFacts},
 * {@link ModuleTemplates}, {@link ModuleValues} and {@link ModuleWarnings}.
 */
public interface LoadedModule {

    String name();

    /** {@code sha256:...} of the module's code: everything in its folder except data, tests, Markdown and VCS files. */
    String digest();

    /**
     * The systems that the module is made for.
     *
     * @throws dev.suil.SuilException if the code of a Java module fails
     */
    default Supports supports() {
        return Supports.ALL;
    }

    /** The resource types that the module uses; empty if they are unknown, as for a Java module. */
    default Set<Class<?>> usedTypes() {
        return Set.of();
    }

    /** Whether only the program behind a {@link PreparedType} reads the configuration. */
    default boolean isOnlyPrepared() {
        Set<Class<?>> types = usedTypes();
        return !types.isEmpty() && types.stream().allMatch(PreparedType.class::isAssignableFrom);
    }

    /**
     * Finds the host-independent problems with {@code configuration}: schema violations, missing files, and unknown
     * names in strings, conditions and templates. These do not depend on a host's OS or state, so they name no node.
     * {@link #declare} reports them too.
     */
    default List<Problem> check(Mapping configuration) {
        return List.of();
    }

    /**
     * The facts that must be in {@link NodeContext#facts} before {@link #declare} is called.
     *
     * @throws dev.suil.SuilException if the configuration is invalid, with every problem found
     */
    default Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node) {
        return Set.of();
    }

    /** Whether it comes with suil. */
    default boolean isReady() {
        return false;
    }

    /** Whether Git has not fetched some of the module's files or templates. They may be unused. */
    default boolean isIncomplete() {
        return false;
    }

    /**
     * The resources that the module declares for a node. Called once with secrets replaced by digests. An apply calls
     * it again with the decrypted secrets.
     *
     * @param configuration the module's resolved configuration
     * @param reveal returns the string to use for a secret: {@link Secret#digest}, or its plain text
     * @throws dev.suil.SuilException if the configuration or a template is invalid, with every problem found
     */
    Declarations declare(Mapping configuration, Function<Secret, String> reveal, NodeContext node, boolean force);
}
