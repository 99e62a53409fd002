package dev.suil.internal.types.database;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Description;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Optional;

/** The fields that select the server, shared by all PostgreSQL resource types. */
public record PostgresqlPort(
        @Description(
                value = "The port of the server, if the host has several. Default: the one that `psql` uses.",
                withAbsent = true)
        Optional<Long> port,

        @Description(value = "On Debian, the cluster instead of its port, such as `15/main`.", withAbsent = true)
        Optional<String> cluster) {

    public PostgresqlPort {
        if (port.orElse(1L) < 1 || port.orElse(1L) > 65_535) {
            throw new BadResource(Messages.text("PostgresqlPort.invalidPort"));
        } else if (port.isPresent() && cluster.isPresent()) {
            throw new BadResource(Messages.text("PostgresqlPort.portAndCluster"));
        } else if (cluster.isPresent() && !cluster.get().matches("[0-9]+/[\\w.-]+")) {
            throw new BadResource(Messages.text("PostgresqlPort.invalidCluster", cluster.get()));
        }
    }

    DatabaseServer server() {
        return new DatabaseServer("postgresql", port.map(String::valueOf).orElse(cluster.orElse("")));
    }
}
