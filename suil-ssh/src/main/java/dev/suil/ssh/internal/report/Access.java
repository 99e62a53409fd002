package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.account.SshKey;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A way into a host that begins or ends.
 *
 * @param mark {@link RowMark#NEW} if it begins, {@link RowMark#REMOVED} if it ends
 * @param who the account that has it; empty if it belongs to none
 * @param what such as a key, a group or a rule
 */
record Access(RowMark mark, Way way, String who, String what) {

    /** The resource that closes all ports that no other one opens. */
    static final String FIREWALL = "firewall default";

    private static final Pattern OF_USER = Pattern.compile(" of user (\\S+)");
    private static final Pattern NO_SHELL = Pattern.compile(".*/(nologin|false)");
    private static final Set<String> DATABASE_USERS = Set.of("postgresql_user", "mariadb_user");
    private static final Set<String> NO_RIGHTS =
            Set.of("password", "plugin", "port", "cluster", "role", "user", "state", "when");

    enum Way {
        ACCOUNT,
        KEY,
        GROUP,
        SUDO,
        /** {@code who} has the ports and their senders, and {@code what} is a whole sentence. */
        PORT,
        /** {@code what} is a whole sentence. */
        OTHER
    }

    /** All access that the changes of a step give or take. */
    static List<Access> of(ReportedStep step) {
        List<Access> found = new ArrayList<>();
        if (step.type().equals("user") || DATABASE_USERS.contains(step.type())) {
            ofAccount(step, found);
        } else if (step.type().equals("authorized_key")) {
            ofKeys(step, found);
        } else if (step.type().equals("firewall")) {
            found.addAll(PortAccess.of(step));
        } else if (step.type().equals("file") || step.isEdit()) {
            LineAccess.ofLines(step, found);
        }
        // An unknown account may not exist, and an unknown key that comes can be the one that goes.
        if (step.doubt() != null
                && found.stream().anyMatch(one -> (one.mark == RowMark.NEW ? one.what : one.who).contains("<"))) {
            found.replaceAll(one -> one.mark == RowMark.REMOVED
                    ? other(RowMark.UNKNOWN, Messages.text("Access.mayEnd", (one.who + " " + one.what).strip()))
                    : one);
        }
        return found;
    }

    /** For a thing of which only is known that its access ends, such as {@code user bob}. */
    static Access ending(ReportedStep step) {
        return switch (step.type()) {
            case "user" ->
                step.name().contains(" ")
                        ? other(RowMark.REMOVED, Messages.text("Access.ends", step.subject()))
                        : new Access(RowMark.REMOVED, Way.ACCOUNT, step.name(), "");
            case "authorized_key" ->
                new Access(
                        RowMark.REMOVED,
                        Way.KEY,
                        owner(step),
                        step.name().substring(owner(step).length()).strip());
            default -> {
                Matcher user = OF_USER.matcher(step.subject());
                yield new Access(
                        RowMark.REMOVED,
                        Way.OTHER,
                        user.find() ? user.group(1) : "",
                        Messages.text("Access.ends", step.subject()));
            }
        };
    }

    /** Equal for access that begins in one place and ends in another. */
    List<?> identity() {
        return List.of(way, who, way == Way.PORT ? "" : what);
    }

    static Access other(RowMark mark, String sentence) {
        return new Access(mark, Way.OTHER, "", sentence);
    }

    private static void ofAccount(ReportedStep step, List<Access> found) {
        boolean database = !step.type().equals("user");
        String who = database ? step.subject() : owner(step);
        boolean isNew = step.kind() == RowMark.NEW && !who.equals("root");
        if (step.kind() == RowMark.REMOVED) {
            if (step.changes().stream().anyMatch(ReportedStep::isRemoval)) {
                found.add(new Access(RowMark.REMOVED, Way.ACCOUNT, who, ""));
            }
            return;
        }
        boolean service = step.changes().stream()
                .anyMatch(one -> one.what().equals("system") && "true".equals(one.to())
                        || one.what().equals("shell") && isNoShell(one.to()));
        if (!service && (isNew || step.changes().stream().anyMatch(one -> "open".equals(one.to())))) {
            found.add(new Access(RowMark.NEW, Way.ACCOUNT, who, ""));
        }
        for (ShownChange change : step.changes()) {
            String what = change.what();
            if (database && !change.secret() && !NO_RIGHTS.contains(what)) {
                add(Items.of(change), found, (mark, right) -> other(mark, who + ": " + what + " " + right));
            } else if (what.equals("groups")) {
                add(Items.of(change), found, (mark, group) -> new Access(mark, Way.GROUP, who, group));
            } else if (what.equals("uid") && "0".equals(change.to())) {
                found.add(other(RowMark.NEW, Messages.text("Access.root", who)));
            } else if (what.equals("expires")
                    || !isNew
                            && (what.matches("password|password_lock")
                                    || what.equals("shell") && isNoShell(change.from()) != isNoShell(change.to()))) {
                found.add(other(RowMark.CHANGED, who + ": " + ChangeWords.of(change)));
            }
        }
    }

    private static boolean isNoShell(@Nullable String shell) {
        return shell != null && NO_SHELL.matcher(shell).matches();
    }

    private static void ofKeys(ReportedStep step, List<Access> found) {
        for (ShownChange change : step.changes()) {
            String from = change.from();
            String to = change.to();
            if (change.what().endsWith("key") && (from == null) != (to == null)) {
                boolean ends = to == null || step.kind() == RowMark.REMOVED;
                // A plan has the options of a new key in its preview.
                String options = DiffLines.signed(Objects.toString(change.preview(), ""), '+').stream()
                        .map(line -> line + " ")
                        .collect(Collectors.joining());
                found.add(new Access(
                        ends ? RowMark.REMOVED : RowMark.NEW,
                        Way.KEY,
                        owner(step),
                        options + (to == null ? from : to)));
            } else if (change.what().endsWith("key line") && from != null && to != null) {
                found.add(new Access(RowMark.REMOVED, Way.KEY, owner(step), key(from)));
                found.add(new Access(RowMark.NEW, Way.KEY, owner(step), key(to)));
            } else if (change.what().matches("key( line)?|options") && step.kind() != RowMark.REMOVED) {
                found.add(other(RowMark.CHANGED, owner(step) + ": " + ChangeWords.of(change)));
            }
        }
    }

    /** The line of a key with its options, but only the end of the key itself. */
    static String key(String line) {
        return SshKey.find(line)
                .map(key -> (key.before() + " " + key.shown()).strip())
                .orElse(line);
    }

    private static String owner(ReportedStep step) {
        return step.name().split(" ", 2)[0];
    }

    static void add(Items items, List<Access> found, BiFunction<RowMark, String, Access> access) {
        items.added().forEach(item -> found.add(access.apply(RowMark.NEW, item)));
        items.removed().forEach(item -> found.add(access.apply(RowMark.REMOVED, item)));
    }
}
