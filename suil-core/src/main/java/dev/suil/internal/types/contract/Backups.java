package dev.suil.internal.types.contract;

import dev.suil.resource.Backup;
import java.util.List;

/** The kinds of {@link Backup}, which describes them. */
public sealed interface Backups extends Backup {

    /** This default must not be in {@link Backup}, whose constants would then be set before {@link Copy} has them. */
    @Override
    default Backup afterServices() {
        return this;
    }

    enum Copy implements Backups {
        NOTHING,
        PATH,
        PATH_AND_FOLDER,
        TARGET,
        TREE,
        OWNERS,
        UNIT,
        ACCOUNTS,
        PACKAGES;

        public boolean isOfPath() {
            return this == PATH || this == PATH_AND_FOLDER || this == TARGET || this == TREE || this == OWNERS;
        }
    }

    /**
     * Like {@link Backup#ACCOUNTS}, for a user who may be created. The undo also removes a new user's new home.
     *
     * @param home empty for the host's default
     */
    record NewUser(String home) implements Backups {}

    record Impossible(String what) implements Backups {}

    /** @param late true to restore after the services */
    record Script(String code, List<String> arguments, boolean late) implements Backups {
        public Script {
            arguments = List.copyOf(arguments);
        }

        @Override
        public Backup afterServices() {
            return new Script(code, arguments, true);
        }
    }
}
