package dev.suil.internal.undo;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.types.base.FolderScripts;
import dev.suil.internal.types.base.OtherUsers;
import dev.suil.internal.types.service.SystemdScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Footprint;
import dev.suil.resource.Sh;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns a footprint into the calls of {@code undo.sh} that save it on a host. */
public final class Undo {

    private Undo() {}

    /** The script that saves state and undoes changes on the host. */
    public static String script() {
        return FolderScripts.MAKE
                + FolderScripts.REMOVE
                + OtherUsers.FOLLOW
                + SystemdScripts.STATES
                + Bundled.text(Undo.class, "undo.sh");
    }

    /** Returns the shell calls that back up {@code footprint}. Each call is one line. */
    public static Set<String> saving(Footprint footprint) {
        Set<String> calls = new LinkedHashSet<>();
        for (Claim claim : footprint.claims()) {
            calls.addAll(saving(claim));
        }
        return calls;
    }

    /** For a handler that the undo runs again. {@code service} is the service that it reloads or restarts, or null. */
    public static Set<String> savingHandler(@Nullable String service) {
        return service == null ? Set.of("handler") : saving(Footprint.of(Claim.unit(service)));
    }

    /** For a handler that is undone by restoring {@code footprint}, and so must not run again. */
    public static Set<String> savingInsteadOfHandler(Footprint footprint) {
        Set<String> calls = saving(footprint);
        if (!calls.isEmpty()) {
            calls.add("not_again");
        }
        return calls;
    }

    private static List<String> saving(Claim claim) {
        String name = claim.name();
        Backup backup = claim.backup();
        if (backup instanceof Backup.Copy copy) {
            return switch (copy) {
                case NOTHING -> List.of();
                case PATH -> List.of(onPath("file", name));
                case PATH_AND_FOLDER -> List.of(onPath("file_and_folder", name));
                case TARGET -> List.of(onPath("followed", name));
                case TREE -> List.of(onPath("tree", name));
                case OWNERS -> List.of(onPath("owners", name));
                case UNIT -> List.of(call("service", name));
                case ACCOUNTS -> List.of(call("accounts", name));
                case PACKAGES -> List.of("packages");
            };
        } else if (backup instanceof Backup.NewUser user) {
            return List.of(call("user", name, user.home()));
        } else if (backup instanceof Backup.Script script) {
            String what = claim.toString().replace('\n', ' ');
            String code = "set -- " + Sh.words(script.arguments()) + "\n" + script.code();
            String id = Bytes.of(what + "\n" + code).sha256();
            return List.of(call("scripted", what, id, script.late() ? "late" : "early", code));
        }
        return List.of(call("other", ((Backup.Impossible) backup).what().replace('\n', ' ')));
    }

    private static String onPath(String function, String path) {
        return path.startsWith("~") ? call("in_home", function, path) : call(function, path);
    }

    private static String call(String... words) {
        return Sh.words(List.of(words)).replace("\n", "'\"$nl\"'");
    }
}
