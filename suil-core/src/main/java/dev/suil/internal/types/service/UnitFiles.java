package dev.suil.internal.types.service;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import java.util.regex.Pattern;

/** The files from which systemd loads or generates its units. It sees a change of them only after a reload. */
public final class UnitFiles {

    /** The handler that a host reports as pending if an apply was cut off between such a change and the reload. */
    public static final HandlerRef RELOAD = new HandlerRef("systemd", "daemon-reload");

    private static final Pattern UNIT =
            Pattern.compile("\\.(service|socket|timer|path|mount|automount|swap|target|slice)(\\.d/.*)?$");

    private static final Pattern OF_SYSTEM = Pattern.compile(
            "/(etc|run|(usr/(local/)?)?lib)/systemd/system/[^/]+\\.(service|socket|mount)(\\.d/[^/]+\\.conf)?");

    private UnitFiles() {}

    /** Whether it is a unit or drop-in with commands, variables or options that systemd tells every user. */
    public static boolean isShownToAll(String path) {
        return OF_SYSTEM.matcher(path).matches();
    }

    /** The operation of {@link #RELOAD}. */
    public static Operation reload() {
        return Operation.of(Messages.text("FileRemoval.reload"), "systemctl daemon-reload\n");
    }

    /** Whether a handler or field of this name is meant to reload systemd, which suil does by itself. */
    public static boolean namesReload(String name) {
        return name.matches("(?i).*(daemon[-_ ]?reload|reload[-_ ](systemd|systemctl|daemon)|systemd[-_ ]reload)");
    }

    /**
     * Whether a resource has a path in or above one of {@link StateFolder#UNIT_PATHS}, may change a file that is linked
     * there, or does not say what it changes, as a command.
     */
    public static boolean mayChange(Footprint footprint) {
        return footprint.claims().stream()
                .anyMatch(claim -> claim.backup() instanceof Backups.Impossible
                        || claim.kind().equals(Claim.ENTRIES)
                        || (claim.kind().equals(Claim.PATH) && mayBeUnit(claim)));
    }

    private static boolean mayBeUnit(Claim path) {
        return path.removal().kind().equals("link")
                || UNIT.matcher(path.name()).find()
                || StateFolder.UNIT_PATHS.stream().anyMatch(folder -> Trees.overlap(folder, path.name()));
    }
}
