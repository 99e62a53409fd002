package dev.suil.internal.types;

import dev.suil.internal.facts.DatabaseServer;
import dev.suil.internal.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;

/** The field that selects the server, shared by all PostgreSQL resource types. */
public record PostgresqlPort(
        @Description(
                value = "The port of the server, if the host has several. Default: the one that `psql` uses.",
                withAbsent = true)
        Optional<Long> port) {

    public PostgresqlPort {
        if (port.orElse(1L) < 1 || port.orElse(1L) > 65_535) {
            throw new BadResource(Messages.text("PostgresqlPort.invalidPort"));
        }
    }

    DatabaseServer server() {
        return new DatabaseServer("postgresql", port.map(String::valueOf).orElse(""));
    }

    ResourceId id(String type, String name) {
        return new ResourceId(
                type,
                name
                        + port.map(one -> " " + Messages.text("DatabaseServer.onPort", one))
                                .orElse(""));
    }
}
