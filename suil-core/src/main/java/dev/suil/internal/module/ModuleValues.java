package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.template.reads.PathUse;
import java.util.List;
import java.util.Optional;

/** A module that knows which values its code reads and contains. */
public interface ModuleValues {

    /** A module that lacks this ability gives the default answers. */
    static ModuleValues of(LoadedModule module) {
        return module instanceof ModuleValues own ? own : new ModuleValues() {};
    }

    /** The places where its strings and templates read a value. Only known for a YAML module of the user. */
    default List<PathUse> uses() {
        return List.of();
    }

    /** What the module can read of its configuration. Only known for a YAML module of the user. */
    default ReadKeys reads() {
        return ReadKeys.ALL;
    }

    /** Whether the module's schema, defaults or code name {@code key} at the top of its configuration. */
    default boolean knows(String key) {
        return false;
    }

    default boolean hasSchema() {
        return false;
    }

    /** Whether the module's schema names {@code key}, at any depth. */
    default boolean describes(String key) {
        return false;
    }

    /** What the user has written in {@code configuration}; empty unless this is a ready module. */
    default Optional<UserData> userData(Mapping configuration) {
        return Optional.empty();
    }

    /** The secrets that are written in the module's code, not in its data. */
    default List<Secrets.Use> ownSecrets() {
        return List.of();
    }
}
