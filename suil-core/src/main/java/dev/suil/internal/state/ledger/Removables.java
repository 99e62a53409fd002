package dev.suil.internal.state.ledger;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AuthorizedKeyRemoval;
import dev.suil.internal.types.account.GroupRemoval;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KeyFileRemoval;
import dev.suil.internal.types.account.KnownHostRemoval;
import dev.suil.internal.types.account.MembershipRemoval;
import dev.suil.internal.types.account.UserFieldRemoval;
import dev.suil.internal.types.account.UserPasswordRemoval;
import dev.suil.internal.types.account.UserRemoval;
import dev.suil.internal.types.compose.ComposeRemoval;
import dev.suil.internal.types.database.DatabaseServer;
import dev.suil.internal.types.database.KeptDatabase;
import dev.suil.internal.types.database.MariadbGrantsRemoval;
import dev.suil.internal.types.database.MariadbPasswordRemoval;
import dev.suil.internal.types.database.MariadbUserRemoval;
import dev.suil.internal.types.database.PostgresqlGrantsRemoval;
import dev.suil.internal.types.database.PostgresqlRightRemoval;
import dev.suil.internal.types.database.PostgresqlRoleRemoval;
import dev.suil.internal.types.edit.EditRemoval;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryRemoval;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.LinkRemoval;
import dev.suil.internal.types.file.ModeRemoval;
import dev.suil.internal.types.file.PathRemoval;
import dev.suil.internal.types.folder.SyncRemoval;
import dev.suil.internal.types.network.FirewallRemoval;
import dev.suil.internal.types.packages.HoldRemoval;
import dev.suil.internal.types.packages.PackageRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.ScriptedObject;
import dev.suil.internal.types.removal.Untouchable;
import dev.suil.internal.types.selinux.SelinuxRemoval;
import dev.suil.internal.types.service.AnsibleEntry;
import dev.suil.internal.types.service.UnitRemoval;
import dev.suil.internal.types.source.ArchiveRemoval;
import dev.suil.internal.types.source.OldFilesRemoval;
import dev.suil.internal.types.source.TreeRemoval;
import dev.suil.internal.types.system.MountRemoval;
import dev.suil.internal.types.system.SettingRemoval;
import dev.suil.internal.types.system.SysctlRemoval;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the code for a stored removal. To add a kind, implement {@link Removable} beside its type and name it here. */
public final class Removables {

    private Removables() {}

    /** @param host the facts of the host, for its package manager and its init system */
    public static Removable of(Removal removal, NodeContext host) {
        try {
            return of(removal.kind(), removal.arguments(), host);
        } catch (ResourceType.BadResource | IndexOutOfBoundsException | IllegalArgumentException e) {
            return new Untouchable(Messages.text("Removables.unknown"));
        }
    }

    private static Removable of(String kind, List<String> arguments, NodeContext host) {
        return switch (kind) {
            case "impossible" -> new Untouchable(Messages.text("Removables.impossible"));
            case "kept" -> new Untouchable(arguments.get(0));
            case "script" -> new ScriptedObject(arguments.get(0), arguments.subList(1, arguments.size()));
            case "path" -> new PathRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "file" -> FileRemoval.of(arguments);
            case "link" -> new LinkRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "directory" ->
                arguments.size() > 1
                        ? new SyncRemoval(Check.pathBelowRoot(arguments.get(0)))
                        : new DirectoryRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "line", "section line", "block", "replace" -> EditRemoval.of(kind, arguments);
            case "tree" -> new TreeRemoval(Check.pathBelowRoot(arguments.get(0)), arguments.get(1));
            case ArchiveRemoval.KIND -> ArchiveRemoval.of(arguments);
            case OldFilesRemoval.KIND -> OldFilesRemoval.of(arguments);
            case ModeRemoval.KIND -> ModeRemoval.of(arguments);
            case HoldRemoval.KIND -> new HoldRemoval(PackageRemoval.of(arguments.get(0), host));
            case "crontab" -> new AnsibleEntry(arguments.get(0), arguments.get(1));
            case "sysctl" -> SysctlRemoval.of(arguments);
            case "mount" -> new MountRemoval(arguments.get(0), arguments.get(1));
            case "hostname", "timezone", "alternative", "locale" -> SettingRemoval.of(kind, arguments);
            case "selinux" -> new SelinuxRemoval(arguments);
            case "compose" -> ComposeRemoval.of(arguments);
            case "firewall" -> new FirewallRemoval(arguments.get(0));
            case "unit" -> UnitRemoval.of(arguments, host);
            case "package" -> PackageRemoval.of(arguments.get(0), host);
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
            case "postgresql right" -> new PostgresqlRightRemoval(role(arguments), arguments.get(2), arguments.get(3));

            case "postgresql privileges" ->
                new PostgresqlGrantsRemoval(role(arguments), arguments.get(2), arguments.get(3));
            case "mariadb user" -> user(arguments);
            case "mariadb password" -> new MariadbPasswordRemoval(user(arguments));
            case "mariadb privileges" -> new MariadbGrantsRemoval(user(arguments), arguments.get(1), arguments.get(2));
            default -> new Untouchable(Messages.text("Removables.unknown"));
        };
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

    /** The facts that show what has become of a leftover. */
    public static Set<Fact<?, ?>> reads(Removable removable) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>(removable.readsToPrune());
        reads.addAll(removable.reads());
        return reads;
    }
}
