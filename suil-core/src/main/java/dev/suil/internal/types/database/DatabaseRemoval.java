package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Set;

/** The fields for removing a database. Removing a non-empty database requires a second field as confirmation. */
public record DatabaseRemoval(
        @Description("Remove the database. Default: no.") boolean absent,

        @Description(
                value =
                        "With `absent`: remove it even if it has tables. Default: no, so a database with tables is an error.",
                withAbsent = true)
        boolean removeData) {

    /** The databases that the servers themselves need. */
    private static final Set<String> SYSTEM =
            Set.of("postgres", "template0", "template1", "mysql", "sys", "information_schema", "performance_schema");

    public DatabaseRemoval {
        if (removeData && !absent) {
            throw new BadResource(Messages.text("DatabaseRemoval.removeDataNeedsAbsent"));
        }
    }

    void check(String name) {
        if (absent && SYSTEM.contains(name)) {
            throw new BadResource(Messages.text("DatabaseRemoval.systemDatabase", name));
        }
    }

    List<Message> risks(String name, CharSequence server) {
        if (!absent) {
            return List.of();
        }
        return List.of(
                removeData
                        ? Message.of("DatabaseEdit.droppedWithData", name, server)
                        : Message.of("DatabaseEdit.dropped", name, server));
    }
}
