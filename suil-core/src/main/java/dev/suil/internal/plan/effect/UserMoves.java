package dev.suil.internal.plan.effect;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.UserActivity;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.removal.ItemText;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges the changes that give an existing user another home or ID. */
final class UserMoves {

    private UserMoves() {}

    static <E extends Exception> List<Flaw> in(Outlook<E> outlook) throws E {
        List<Flaw> flaws = new ArrayList<>();
        Set<String> stopped = new HashSet<>();
        boolean afterCommand = false;
        for (DueChange change : outlook.changes()) {
            if (change.resource() instanceof SystemdServiceResource service
                    && Boolean.FALSE.equals(service.running())) {
                stopped.add(service.unit());
            } else if (Outlook.shown(change.item()) instanceof UserResource user
                    && (change.changes("home") || change.changes("uid"))
                    && outlook.ask(UsersSource.of(user.name(), false)).exists()) {
                ofHome(outlook, change, user).ifPresent(flaws::add);
                ofProcesses(outlook, change, user, stopped, afterCommand).ifPresent(flaws::add);
            }
            afterCommand |= change.item().id().type().equals("command");
        }
        return flaws;
    }

    /** {@code usermod} refuses a user with processes. An earlier command may end them. */
    private static <E extends Exception> Optional<Flaw> ofProcesses(
            Outlook<E> outlook, DueChange change, UserResource user, Set<String> stopped, boolean afterCommand)
            throws E {
        UserActivity.Activity runs = outlook.ask(new Fact<>(UserActivity.INSTANCE, user.name()));
        List<String> units =
                runs.units().stream().filter(unit -> !stopped.contains(unit)).toList();
        if (runs.processes().isEmpty() || !runs.units().isEmpty() && units.isEmpty()) {
            return Optional.empty();
        }
        String end = Sh.words(List.of("pkill", "-U", user.name()));
        String text = Messages.text(
                "UserMoves.running",
                change.changes("home") ? "home" : "uid",
                String.join(", ", runs.processes()),
                units.isEmpty() ? end : "systemctl stop " + Sh.words(units) + "; " + end);
        return Optional.of(new Flaw(change.item(), text, null, !afterCommand));
    }

    /** suil moves no files, so the data must say what becomes of those in the old home. */
    private static <E extends Exception> Optional<Flaw> ofHome(Outlook<E> outlook, DueChange change, UserResource user)
            throws E {
        String old = outlook.ask(UsersSource.of(user.name(), false)).home();
        String home = user.home();
        if (!change.changes("home") || old == null || home == null || home.matches("/nonexistent|/dev/null|/")) {
            return Optional.empty();
        }
        String folder =
                ItemText.of("directory", home).text("owner", user.name()).toString();
        Fact<CommandCheck, Boolean> leavesFiles =
                question(Messages.text("UserMoves.hasFiles", user.name()), "suil_leaves_files", user, old, home);
        Fact<CommandCheck, Boolean> isUnsafe =
                question(Messages.text("UserMoves.isUnsafe", user.name()), "suil_is_unsafe", user, old, home);
        if (outlook.declared()
                .anyMatch(item -> Outlook.isCommandWith(item, home)
                        || Outlook.shown(item).fills().contains(home))) {
            return Optional.empty();
        }
        Facts facts = outlook.now(List.of(leavesFiles, isUnsafe));
        if (facts.get(leavesFiles)) {
            String move = Sh.words(List.of("usermod", "-m", "-d", home, user.name()));
            return Optional.of(
                    outlook.flaw(change.item(), Messages.text("UserMoves.filesStay", old, move, folder), "home"));
        }
        return user.create().home() && facts.get(isUnsafe)
                ? Optional.of(outlook.flaw(change.item(), Messages.text("UserMoves.unsafe", home, folder), "home"))
                : Optional.empty();
    }

    private static Fact<CommandCheck, Boolean> question(
            String text, String function, UserResource user, String old, String home) {
        return CommandChecks.holds(
                text,
                "(" + FolderScripts.STAGE + Bundled.script(UserMoves.class, "user-move.sh")
                        + Sh.words(List.of(function, user.name(), old, home)) + ")");
    }
}
