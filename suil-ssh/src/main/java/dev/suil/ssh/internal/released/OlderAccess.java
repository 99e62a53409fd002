package dev.suil.ssh.internal.released;

import dev.suil.internal.secret.Redactor;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.StepSummary;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.AccountAccess;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.base.LineAccess;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.plan.StepInfo.Effect;
import dev.suil.plan.StepInfo.Kind;
import dev.suil.resource.Access.Way;
import dev.suil.ssh.RunEvent.ShownChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guesses the access of an older step from the text of its changes. */
final class OlderAccess {

    private static final String NO_RIGHTS = "password|plugin|port|cluster|role|user|state|when";

    private final StepSummary step;
    private final List<ShownChange> changes;
    private final List<AccessChange> found = new ArrayList<>();

    private OlderAccess(StepSummary step, List<ShownChange> changes) {
        this.step = step;
        this.changes = changes;
    }

    /** @param ends whether a risk says that it ends some access */
    static List<AccessChange> of(StepSummary step, List<ShownChange> changes, boolean ends) {
        OlderAccess guess = new OlderAccess(step, changes);
        switch (step.type()) {
            case "user" -> guess.ofAccount(guess.owner(), false);
            case "postgresql_user", "mariadb_user" -> guess.ofAccount(step.subject(), true);
            case "authorized_key" -> changes.forEach(guess::ofKey);
            case "firewall" -> guess.ofFirewall();
            default ->
                guess.found.addAll(LineAccess.between(
                        Objects.requireNonNullElse(step.path(), step.name()), guess.side('+'), guess.side('-')));
        }
        if (ends && guess.found.stream().noneMatch(one -> one.effect() == Effect.ENDS)) {
            guess.found.add(
                    step.subject().matches("user \\S+")
                            ? AccessChange.of(Effect.ENDS, Way.ACCOUNT, step.name(), "")
                            : AccessChange.of(Effect.ENDS, Way.RIGHT, "", step.subject()));
        }
        return guess.found;
    }

    private String owner() {
        return step.name().split(" ", 2)[0];
    }

    /** The lines of one side of the diffs. */
    private String side(char other) {
        return changes.stream()
                .map(change -> Objects.toString(change.diff() == null ? change.preview() : change.diff(), ""))
                .filter(diff -> diff.startsWith("@@"))
                .flatMap(diff -> Stream.of(diff.split("\n", -1)))
                .filter(line -> line.matches("(?s)[-+ ].*") && line.charAt(0) != other)
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    private void ofAccount(String who, boolean database) {
        if (step.kind() == Kind.REMOVE) {
            if (changes.stream().anyMatch(OlderSteps::isGone)) {
                found.add(AccessChange.of(Effect.ENDS, Way.ACCOUNT, who, ""));
            }
            return;
        }
        boolean isNew = step.kind() == Kind.CREATE && !who.equals("root");
        boolean service =
                changes.stream().anyMatch(one -> one.what().equals("shell") && !AccountAccess.isShell(one.to()));
        if (!service && (isNew || changes.stream().anyMatch(one -> "closed".equals(one.from())))) {
            found.add(AccessChange.of(Effect.BEGINS, Way.ACCOUNT, who, ""));
        }
        for (ShownChange change : changes) {
            String what = change.what();
            ListChange items = OlderSteps.items(change);
            if (database && !change.secret() && !what.matches(NO_RIGHTS)) {
                AccessChange.between(Way.RIGHT, who, items.removed(), items.added())
                        .forEach(right -> found.add(right.withWhat(what + " " + right.what())));
            } else if (what.matches("groups?")) {
                found.addAll(AccessChange.between(Way.GROUP, who, items.removed(), items.added()));
                found.removeIf(one -> one.way() == Way.GROUP && one.what().equals(who));
            } else if (what.equals("uid") && "0".equals(change.to())) {
                found.add(AccessChange.of(Effect.BEGINS, Way.RIGHT, who, Messages.text("AccountAccess.root")));
            } else if (what.equals("expires")
                    || !isNew
                            && (what.matches("password|password_lock")
                                    || what.equals("shell")
                                            && AccountAccess.isShell(change.from())
                                                    != AccountAccess.isShell(change.to()))) {
                found.add(changed(who, change));
            }
        }
    }

    private static AccessChange changed(String who, ShownChange change) {
        String unset = change.secret() ? Redactor.MARK : Messages.text("Change.unset");
        return AccessChange.changed(
                who, change.what(), Objects.toString(change.from(), unset), Objects.toString(change.to(), unset));
    }

    private void ofKey(ShownChange change) {
        String from = change.from();
        String to = change.to();
        if (change.what().endsWith("key") && (from == null) != (to == null)) {
            // A plan has the options of a new key in its preview.
            String options = Objects.toString(change.preview(), "").replaceFirst("^@@\n\\+(.*)\n", "$1 ");
            Effect effect = to == null || step.kind() == Kind.REMOVE ? Effect.ENDS : Effect.BEGINS;
            found.add(AccessChange.of(effect, Way.KEY, owner(), options + (to == null ? from : to)));
        } else if (change.what().endsWith("key line") && from != null && to != null) {
            found.add(AccessChange.of(Effect.ENDS, Way.KEY, owner(), key(from)));
            found.add(AccessChange.of(Effect.BEGINS, Way.KEY, owner(), key(to)));
        } else if (change.what().matches("key( line)?|options") && step.kind() != Kind.REMOVE) {
            found.add(changed(owner(), change));
        }
    }

    private static String key(String line) {
        return SshKey.find(line).map(SshKey::withOptions).orElse(line);
    }

    private void ofFirewall() {
        if (step.role() == StepRole.FIREWALL_RULE) {
            boolean active = changes.stream().anyMatch(change -> change.what().equals("content"));
            found.addAll(active ? PortAccess.between(side('+'), side('-'), List.of(), List.of()) : List.of());
            if (!active && changes.stream().anyMatch(OlderSteps::isGone)) {
                closes(step.name());
            }
        } else if (step.kind() == Kind.CREATE || step.kind() == Kind.REMOVE) {
            found.add(
                    AccessChange.of(step.kind() == Kind.CREATE ? Effect.ENDS : Effect.BEGINS, Way.OTHER_PORTS, "", ""));
        }
        changes.stream()
                .filter(change -> change.what().equals("items"))
                .forEach(change -> OlderSteps.items(change).removed().forEach(this::closes));
    }

    private void closes(String rule) {
        found.add(AccessChange.of(Effect.ENDS, Way.RIGHT, "", Messages.text("OlderAccess.rule", rule)));
    }
}
