package dev.suil.internal.prune;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.edit.EditRemoval;
import dev.suil.internal.types.file.DirectoryRemoval;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.LinkRemoval;
import dev.suil.internal.types.file.PathRemoval;
import dev.suil.internal.types.network.FirewallRemoval;
import dev.suil.internal.types.packages.PackageRemoval;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.ScriptedThing;
import dev.suil.internal.types.removal.Untouchable;
import dev.suil.internal.types.service.UnitRemoval;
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
            case "script" -> new ScriptedThing(arguments.get(0), arguments.subList(1, arguments.size()));
            case "path" -> new PathRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "file" -> FileRemoval.of(arguments);
            case "link" -> new LinkRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "directory" -> new DirectoryRemoval(Check.pathBelowRoot(arguments.get(0)));
            case "line", "block", "replace" -> EditRemoval.of(kind, arguments);
            case "tree" -> new TreeRemoval(Check.pathBelowRoot(arguments.get(0)), arguments.get(1));
            case "sysctl" -> SysctlRemoval.of(arguments);
            case "mount" -> new MountRemoval(arguments.get(0), arguments.get(1));
            case "hostname", "timezone", "alternative", "locale" -> SettingRemoval.of(kind, arguments);
            case "firewall" -> new FirewallRemoval(arguments.get(0));
            case "unit" -> UnitRemoval.of(arguments, host);
            case "package" -> PackageRemoval.of(arguments.get(0), host);
            default ->
                AccessRemovables.of(kind, arguments, host)
                        .orElseGet(() -> new Untouchable(Messages.text("Removables.unknown")));
        };
    }

    /** The facts that show what has become of a leftover. */
    public static Set<Fact<?, ?>> reads(Removable thing) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>(thing.readsToPrune());
        reads.addAll(thing.reads());
        return reads;
    }
}
