package dev.suil.internal.types.selinux;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Sh;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Labels what operations create on a host with SELinux. The host looks at the paths of the footprint before and after
 * each operation. A new path gets the label of the policy, and a replaced path keeps its label. So no type sets labels
 * itself. Without SELinux, the host starts no process for this.
 */
public final class PathLabels {

    private PathLabels() {}

    /**
     * Defines {@code suil_labelled COMMAND}, which runs the operation {@code $op_script} with the {@link #watching}
     * calls in {@code $op_labels}. An operation that sets labels itself is left alone.
     */
    public static String functions() {
        return setting() + OtherUsers.FOLLOW + Bundled.script(PathLabels.class, "labels.sh");
    }

    /** The functions that set the labels of a list of paths. */
    static String setting() {
        return OtherUsers.ENTER + Bundled.script(PathLabels.class, "set-labels.sh");
    }

    /** The shell calls that name the paths of {@code footprint}. */
    public static Set<String> watching(Footprint footprint) {
        Set<String> calls = new LinkedHashSet<>();
        for (Claim claim : footprint.claims()) {
            if (claim.backup() instanceof Backups.NewUser user && user.home().startsWith("/")) {
                calls.add("suil_watch used " + Sh.quote(user.home()));
            } else if ((claim.kind().equals(Claim.PATH) || claim.kind().equals(Claim.ENTRIES))
                    && (claim.name().startsWith("/") || claim.name().startsWith("~"))) {
                calls.add("suil_watch " + how(claim) + " " + Sh.quote(claim.name()));
            }
        }
        return calls;
    }

    private static String how(Claim claim) {
        Backup backup = claim.backup();
        if (claim.kind().equals(Claim.ENTRIES) || backup == Backup.TREE) {
            return "tree";
        } else if (backup == Backup.TARGET) {
            return "target";
        }
        return backup instanceof Backups.Copy && backup != Backup.NOTHING ? "path" : "used";
    }
}
