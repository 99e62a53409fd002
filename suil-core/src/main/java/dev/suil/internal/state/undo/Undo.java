package dev.suil.internal.state.undo;

import dev.suil.internal.host.HostPrograms;
import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.Trigger;
import dev.suil.internal.types.folder.SyncRemoval;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.service.SystemdScripts;
import dev.suil.internal.types.source.OwnFiles;
import dev.suil.internal.types.source.TreeMerge;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a footprint into the calls of {@code undo.sh} that save it on a host. */
public final class Undo {

    private static final String CAN_COPY = Bundled.script(Undo.class, "can-copy.sh");

    private Undo() {}

    /** The script that saves state and undoes changes on the host. */
    public static String script() {
        return HostPrograms.CHOICE
                + FolderScripts.MAKE
                + TreeMerge.FUNCTIONS
                + OwnFiles.FUNCTIONS
                + CAN_COPY
                + OtherUsers.FOLLOW
                + SystemdScripts.STATES
                + StateFolder.functions()
                + Bundled.script(Undo.class, "originals.sh")
                + Bundled.script(Undo.class, "absent-paths.sh")
                + Bundled.script(Undo.class, "queued-files.sh")
                + Bundled.script(Undo.class, "restore-path.sh")
                + Bundled.script(Undo.class, "restore-folder.sh")
                + Bundled.script(Undo.class, "synced-folder.sh")
                + Bundled.script(Undo.class, "restore-accounts.sh")
                + Bundled.script(Undo.class, "restore-services.sh")
                + Bundled.script(Undo.class, "restore-packages.sh")
                + Bundled.script(Undo.class, "restore.sh")
                + Bundled.script(Undo.class, "unit-logs.sh")
                + Bundled.script(Undo.class, "going-back.sh")
                + Bundled.text(Undo.class, "undo.sh");
    }

    /** Asks whether the host can save a folder. */
    public static Fact<CommandCheck, Boolean> canCopy(String folder) {
        return CommandChecks.holds(
                Messages.text("Undo.canCopy", folder),
                CAN_COPY + "[ ! -d " + Sh.quote(folder) + " ] || { suil_can_copy " + Sh.quote(folder)
                        + " && ! grep -qF -e " + Sh.quote(" " + folder + "/") + " -e " + Sh.quote(" " + folder + " ")
                        + " /proc/self/mounts; }");
    }

    /**
     * The calls that save what a change touches.
     *
     * @param originals whether the host also keeps for good each file that suil has not written before
     */
    public static Set<String> saving(PlannedResource change, boolean originals) {
        Resource resource = change.declared().resource();
        boolean builtIn = BuiltInResource.innermost(resource) instanceof BuiltInResource;
        String ofFile = changesContent(change)
                ? originals ? "original " : ""
                : builtIn && !change.changes().isEmpty() ? "attributes " : "";
        Set<String> calls = new LinkedHashSet<>();
        for (Claim claim : resource.footprint().claims()) {
            if (SyncRemoval.is(claim.removal())) {
                calls.add(onPath("synced", claim.name()));
                change.operations().stream()
                        .flatMap(operation -> Effect.in(operation).stream())
                        .forEach(effect -> calls.addAll(
                                effect instanceof Effect.Synced sync
                                        ? sync.saving().get()
                                        : List.of()));
            } else if (builtIn && claim.backup() == Backup.TREE) {
                boolean mayBeFile = resource.id().type().equals("file");
                calls.add(
                        (mayBeFile && originals ? "original " : "") + onPath(howFilled(claim.removal()), claim.name()));
            } else {
                saving(claim).forEach(call -> calls.add(isFile(claim) ? ofFile + call : call));
            }
        }
        if (!calls.isEmpty() && change.changes().stream().anyMatch(StepChange::secret)) {
            calls.add("secret");
        }
        return calls;
    }

    /** Whether more changes than owner, group and mode. */
    public static boolean changesContent(PlannedResource change) {
        return change.changes().stream().anyMatch(one -> one.aspect() != Aspect.MODE && one.aspect() != Aspect.OWNER);
    }

    /** suil's own types list the files that they put into a folder, or only remove from it. */
    private static String howFilled(Removal removal) {
        return !removal.kind().equals("tree")
                ? "emptied"
                : removal.arguments().contains(Trees.STAMP) ? "unpacked" : "checked_out";
    }

    /** The files, links and folders of {@code footprint}; none if restoring them would not take all of it back. */
    public static List<Claim> files(Footprint footprint) {
        List<Claim> changed = footprint.claims().stream()
                .filter(claim -> claim.backup() != Backup.NOTHING)
                .toList();
        return changed.stream().allMatch(claim -> isFile(claim) || isFolder(claim)) ? changed : List.of();
    }

    /** Whether a script restores a part of {@code footprint}, and the rest of it is files. */
    public static boolean isScripted(Footprint footprint) {
        List<Claim> others = footprint.claims().stream()
                .filter(claim -> claim.backup() != Backup.NOTHING && !isFile(claim) && !isFolder(claim))
                .toList();
        return !others.isEmpty() && others.stream().allMatch(claim -> claim.backup() instanceof Backups.Script);
    }

    private static boolean isFile(Claim claim) {
        Backup backup = claim.backup();
        return backup == Backup.PATH || backup == Backup.PATH_AND_FOLDER || backup == Backup.TARGET;
    }

    private static boolean isFolder(Claim claim) {
        return claim.backup() == Backup.TREE || claim.backup() == Backup.OWNERS;
    }

    /**
     * The input of {@code undo.sh back}.
     *
     * @param entries the entries of the journal to restore, each with whether the host keeps its rejected files
     * @param logged the units whose log is wanted
     * @param served the units to stop if they did not run before the apply
     * @param more calls from {@link #halting}, {@link #needing} and {@link #returning}
     */
    public static String rollback(
            Map<Integer, Boolean> entries, Set<String> logged, Set<String> served, List<String> more) {
        List<String> calls = new ArrayList<>(more);
        logged.forEach(unit -> calls.add(call("logged", unit)));
        served.forEach(unit -> calls.add(call("served", unit)));
        entries.forEach((entry, kept) -> calls.add((kept ? "rejected " : "back ") + entry));
        return String.join("\n", calls) + "\n";
    }

    /** The call that stops a unit which this apply has started. */
    public static String halting(String unit, boolean disable) {
        return disable ? call("halted", unit, "disabled") : call("halted", unit);
    }

    /** The call that asks whether a unit which ran before this apply is down. */
    public static String needing(String unit) {
        return call("needed", unit);
    }

    /** The calls that bring back the services and packages of something that was pruned. */
    public static Stream<String> returning(Footprint footprint) {
        return footprint.claims().stream()
                .filter(claim -> claim.backup() == Backup.UNIT || claim.backup() == Backup.PACKAGES)
                .map(claim -> claim.backup() == Backup.UNIT ? call("returned", claim.name()) : "reinstalled");
    }

    /** Returns the shell calls that back up {@code footprint}. Each call is one line. */
    public static Set<String> saving(Footprint footprint) {
        Set<String> calls = new LinkedHashSet<>();
        for (Claim claim : footprint.claims()) {
            calls.addAll(saving(claim));
        }
        return calls;
    }

    /** The call before those that save what one entry of the journal changes. */
    public static String entry(int number) {
        return "entry " + number;
    }

    /** The call for an entry that the undo does not take back, although something is saved for it. */
    public static String staying() {
        return "stays";
    }

    /** The call for a command that runs again if the files that it worked on are restored. */
    public static String repeating(Trigger trigger) {
        return call("trigger", Trigger.key(trigger.name()));
    }

    /** The call after which a handler prints the errors that {@code unit} logs meanwhile. */
    public static String listening(String unit) {
        return call("listen", unit);
    }

    /** The call that clears the start limit of {@code unit}, for a handler that does not do so itself. */
    public static String allowingStart(String unit) {
        return call("allow_start", unit);
    }

    /** The errors in the output of a handler after {@link #listening}. */
    public static List<String> loggedErrors(String output) {
        return AnswerReader.marked("logged error: ", output.lines().toList());
    }

    /** What the host says, in the output of an operation, about files of others that it has kept. */
    public static List<String> setAside(String output) {
        return AnswerReader.marked("set aside: ", output.lines().toList());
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
        if (backup instanceof Backups.Copy copy) {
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
        } else if (backup instanceof Backups.NewUser user) {
            return List.of(call("user", name, user.home()));
        } else if (backup instanceof Backups.Script script) {
            String what = claim.toString().replace('\n', ' ');
            String code = "set -- " + Sh.words(script.arguments()) + "\n" + script.code();
            String id = Bytes.of(what + "\n" + code).sha256();
            return List.of(call("scripted", what, id, script.late() ? "late" : "early", code));
        }
        return List.of(call("other", ((Backups.Impossible) backup).what().replace('\n', ' ')));
    }

    private static String onPath(String function, String path) {
        return path.startsWith("~") ? call("in_home", function, path) : call(function, path);
    }

    private static String call(String... words) {
        return Sh.words(List.of(words)).replace("\n", "'\"$nl\"'");
    }
}
