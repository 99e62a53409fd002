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
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
                + disk()
                + Bundled.script(Undo.class, "originals.sh")
                + Bundled.script(Undo.class, "going-back.sh")
                + Bundled.text(Undo.class, "undo.sh");
    }

    /** The shell functions that put changes on the disk. */
    public static String disk() {
        return Bundled.script(Undo.class, "disk.sh");
    }

    /** Like {@link #saving}. The host also keeps for good each file that suil has not written before. */
    public static Set<String> savingOriginals(Footprint footprint) {
        Set<String> calls = new LinkedHashSet<>();
        for (Claim claim : footprint.claims()) {
            saving(claim).forEach(call -> calls.add(isFile(claim) ? "original " + call : call));
        }
        return calls;
    }

    /** The files, links and folders of {@code footprint}; none if restoring them would not take all of it back. */
    public static List<Claim> files(Footprint footprint) {
        List<Claim> changed = footprint.claims().stream()
                .filter(claim -> claim.backup() != Backup.Copy.NOTHING)
                .toList();
        return changed.stream().allMatch(claim -> isFile(claim) || isFolder(claim)) ? changed : List.of();
    }

    private static boolean isFile(Claim claim) {
        Backup backup = claim.backup();
        return backup == Backup.Copy.PATH || backup == Backup.Copy.PATH_AND_FOLDER || backup == Backup.Copy.TARGET;
    }

    private static boolean isFolder(Claim claim) {
        return claim.backup() == Backup.Copy.TREE || claim.backup() == Backup.Copy.OWNERS;
    }

    /**
     * The input of {@code undo.sh back}.
     *
     * @param files the claims to restore, each with whether the host keeps the rejected file
     * @param logged the units whose log is wanted
     * @param served the units to stop if they did not run before the apply
     */
    public static String goingBack(Map<Claim, Boolean> files, Set<String> logged, Set<String> served) {
        List<String> calls = new ArrayList<>();
        logged.forEach(unit -> calls.add(call("logged", unit)));
        served.forEach(unit -> calls.add(call("served", unit)));
        files.forEach((claim, kept) -> saving(claim).forEach(call -> calls.add(kept ? "rejected " + call : call)));
        return String.join("\n", calls) + "\n";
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
