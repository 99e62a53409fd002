package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A module that can ask its host for named facts. */
public interface ModuleFacts {

    /** A module that lacks this ability has no facts. */
    static ModuleFacts of(LoadedModule module) {
        return module instanceof ModuleFacts own ? own : () -> module;
    }

    LoadedModule module();

    /** The host facts that the module uses by name: maps, lists, strings, numbers, booleans and null. */
    default Map<String, @Nullable Object> facts(Mapping configuration, NodeContext node) {
        return Map.of();
    }

    /** Returns a copy whose {@link #facts} returns {@code facts} without querying the host. */
    default LoadedModule assuming(Map<String, @Nullable Object> facts) {
        return module();
    }

    /** Returns a copy without the facts whose questions use an unknown lookup; empty if any of them may. */
    default Optional<LoadedModule> withKnownQuestions(Mapping configuration, NodeContext node) {
        return Optional.empty();
    }

    /** Returns this module, or a copy that needs no host if its facts only list what it must remove again. */
    default LoadedModule withoutHost() {
        return module();
    }

    /** Whether the module has named facts that it asks its host for. */
    default boolean hasFacts() {
        return false;
    }

    /** The names of the facts that are the output of a command, except the secret ones. */
    default List<String> commandFacts() {
        return List.of();
    }

    /** The values of its secret facts. */
    default List<String> secretFacts(Mapping configuration, NodeContext node) {
        return List.of();
    }

    /**
     * Returns a copy that declares an item as a {@link dev.suil.internal.module.declared.LateItem} if it prints a fact that is null.
     *
     * @param start the answers at the start of the apply; none if the node has no later ones
     */
    default LoadedModule withLateFacts(Facts start) {
        return module();
    }

    default boolean hasSecretFacts() {
        return false;
    }
}
