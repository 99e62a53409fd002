package dev.suil.internal.prune;

import dev.suil.internal.types.account.AuthorizedKeyRemoval;
import dev.suil.internal.types.account.GroupRemoval;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KeyFileRemoval;
import dev.suil.internal.types.account.KnownHostRemoval;
import dev.suil.internal.types.account.MembershipRemoval;
import dev.suil.internal.types.account.UserFieldRemoval;
import dev.suil.internal.types.account.UserPasswordRemoval;
import dev.suil.internal.types.account.UserRemoval;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.database.DatabaseServer;
import dev.suil.internal.types.database.KeptDatabase;
import dev.suil.internal.types.database.MariadbGrantsRemoval;
import dev.suil.internal.types.database.MariadbPasswordRemoval;
import dev.suil.internal.types.database.MariadbUserRemoval;
import dev.suil.internal.types.database.PostgresqlGrantsRemoval;
import dev.suil.internal.types.database.PostgresqlRightRemoval;
import dev.suil.internal.types.database.PostgresqlRoleRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Optional;

/** The part of {@link Removables} for accounts, keys and databases. */
final class AccessRemovables {

    private AccessRemovables() {}

    static Optional<Removable> of(String kind, List<String> arguments, NodeContext host) {
        return Optional.ofNullable(
                switch (kind) {
                    case "user" -> new UserRemoval(arguments.get(0));
                    case "password" -> new UserPasswordRemoval(arguments.get(0));
                    case "membership" -> new MembershipRemoval(arguments.get(0), arguments.get(1));
                    case "user field" -> new UserFieldRemoval(arguments.get(0), arguments.get(1), arguments.get(2));
                    case "group" -> new GroupRemoval(arguments.get(0));
                    case "authorized_key" -> new AuthorizedKeyRemoval(keys(arguments), arguments.get(2));
                    case "known_host" ->
                        new KnownHostRemoval(keys(arguments), arguments.get(2), arguments.subList(3, arguments.size()));
                    case "key file" -> new KeyFileRemoval(Check.pathBelowRoot(arguments.get(0)));
                    case "database" -> KeptDatabase.of(arguments);
                    case "postgresql role" -> role(arguments);
                    case "postgresql right" ->
                        new PostgresqlRightRemoval(role(arguments), arguments.get(2), arguments.get(3));
                    case "postgresql privileges" ->
                        new PostgresqlGrantsRemoval(role(arguments), arguments.get(2), arguments.get(3));
                    case "mariadb user" -> user(arguments);
                    case "mariadb password" -> new MariadbPasswordRemoval(user(arguments));
                    case "mariadb privileges" ->
                        new MariadbGrantsRemoval(user(arguments), arguments.get(1), arguments.get(2));
                    default -> null;
                });
    }

    private static KeyFile keys(List<String> arguments) {
        return new KeyFile(arguments.get(0), arguments.get(1));
    }

    private static PostgresqlRoleRemoval role(List<String> arguments) {
        return new PostgresqlRoleRemoval(new DatabaseServer("postgresql", arguments.get(0)), arguments.get(1));
    }

    private static MariadbUserRemoval user(List<String> arguments) {
        return new MariadbUserRemoval(arguments.get(0));
    }
}
