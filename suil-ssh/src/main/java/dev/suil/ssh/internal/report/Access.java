package dev.suil.ssh.internal.report;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.AccessFiles;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

    /** A list of sshd. The indented ones belong to a {@code Match}. */
    private static final Pattern ALLOW = Pattern.compile("(?i)(Allow(?:Users|Groups))[\\s=]+([^#]*).*");

    private static final Set<String> DATABASE_USERS = Set.of("postgresql_user", "mariadb_user");
    private static final Set<String> NO_RIGHTS =
            Set.of("password", "plugin", "port", "cluster", "role", "user", "state");

    enum Way {
        ACCOUNT,
        KEY,
        GROUP,
        SUDO,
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
        } else if (step.subject().equals(FIREWALL) && step.kind() != RowMark.CHANGED) {
            found.add(
                    step.kind() == RowMark.NEW
                            ? other(RowMark.REMOVED, Messages.text("Access.firewallOn"))
                            : other(RowMark.NEW, Messages.text("Access.firewallOff")));
        } else if (step.type().equals("firewall")) {
            step.change("content").ifPresent(rules -> found.addAll(PortAccess.of(Items.of(rules))));
        } else if (step.type().equals("file") || step.isEdit()) {
            ofLines(step, found);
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
            default -> other(RowMark.REMOVED, Messages.text("Access.ends", step.subject()));
        };
    }

    static Access other(RowMark mark, String sentence) {
        return new Access(mark, Way.OTHER, "", sentence);
    }

    private static void ofAccount(ReportedStep step, List<Access> found) {
        boolean database = !step.type().equals("user");
        String who = database ? step.subject() : step.name();
        boolean service =
                step.change("system").filter(one -> "true".equals(one.to())).isPresent()
                        || step.change("shell")
                                .filter(one -> String.valueOf(one.to()).matches(".*/(nologin|false)"))
                                .isPresent();
        if (step.kind() == RowMark.REMOVED) {
            if (step.changes().stream().anyMatch(ReportedStep::isRemoval)) {
                found.add(new Access(RowMark.REMOVED, Way.ACCOUNT, who, ""));
            }
            return;
        } else if (!service
                && (step.kind() == RowMark.NEW || step.changes().stream().anyMatch(one -> "open".equals(one.to())))) {
            found.add(new Access(RowMark.NEW, Way.ACCOUNT, who, ""));
        }
        for (ShownChange change : step.changes()) {
            if (database && !change.secret() && !NO_RIGHTS.contains(change.what())) {
                add(Items.of(change), found, (mark, right) -> other(mark, who + ": " + change.what() + " " + right));
            } else if (change.what().equals("groups")) {
                add(Items.of(change), found, (mark, group) -> new Access(mark, Way.GROUP, who, group));
            } else if (change.what().equals("uid") && "0".equals(change.to())) {
                found.add(other(RowMark.NEW, Messages.text("Access.root", who)));
            }
        }
    }

    private static void ofKeys(ReportedStep step, List<Access> found) {
        for (ShownChange change : step.changes()) {
            if (change.what().endsWith("key") && (change.from() == null) != (change.to() == null)) {
                boolean ends = change.to() == null || step.kind() == RowMark.REMOVED;
                String key = Objects.toString(change.to(), String.valueOf(change.from()));
                found.add(new Access(ends ? RowMark.REMOVED : RowMark.NEW, Way.KEY, owner(step), key));
            } else if (change.what().matches("(.* )?key( line)?|options") && step.kind() != RowMark.REMOVED) {
                found.add(other(RowMark.CHANGED, owner(step) + ": " + ChangeWords.of(change)));
            }
        }
    }

    private static String owner(ReportedStep keys) {
        return keys.name().split(" ", 2)[0];
    }

    private static void ofLines(ReportedStep step, List<Access> found) {
        String path = step.path();
        boolean sshd = path.startsWith("/etc/ssh/sshd_config");
        if (!sshd && !AccessFiles.grants(path) && !path.endsWith("/pg_hba.conf")) {
            return;
        }
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (ShownChange change : step.changes()) {
            for (String diff : DiffLines.among(List.of(change))) {
                before.addAll(DiffLines.signed(diff, '-'));
                after.addAll(DiffLines.signed(diff, '+'));
            }
            if (change.what().matches("text|content|with")
                    && change.diff() == null
                    && step.isEdit()
                    && step.remarks().isEmpty()) {
                before.addAll(Stream.ofNullable(change.from()).toList());
                (step.kind() == RowMark.REMOVED ? before : after)
                        .addAll(Stream.ofNullable(change.to()).toList());
            }
        }
        if (sshd) {
            Stream.of("AllowUsers", "AllowGroups")
                    .forEach(list -> ofList(list, names(list, before), names(list, after), found));
            return;
        }
        add(
                Items.between(grants(path, before), grants(path, after)),
                found,
                (mark, rule) -> path.startsWith("/etc/sudoers")
                        ? new Access(mark, Way.SUDO, rule.split(" ", 2)[0], rule)
                        : other(mark, path + ": " + rule));
    }

    private static List<String> grants(String path, List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith("<")) // stands for what only the host knows
                .filter(line -> AccessFiles.isGrant(path, line) || line.matches("\\s*Defaults.*!authenticate.*"))
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }

    /** A first list of sshd shuts out all others, and without its last one sshd admits all. */
    private static void ofList(String list, List<String> before, List<String> after, List<Access> found) {
        Items names = Items.between(before, after);
        if (names.size() > 0) {
            String change = before.isEmpty() || after.isEmpty()
                    ? ChangeWords.of(new ShownChange(list, words(before), words(after), null, false))
                    : list + ": " + names;
            found.add(other(RowMark.CHANGED, "sshd " + change));
        }
    }

    private static @Nullable String words(List<String> names) {
        return names.isEmpty() ? null : String.join(" ", names);
    }

    private static List<String> names(String list, List<String> lines) {
        return lines.stream()
                .map(ALLOW::matcher)
                .filter(line -> line.matches() && line.group(1).equalsIgnoreCase(list))
                .flatMap(line -> Stream.of(line.group(2).strip().split("\\s+")))
                .toList();
    }

    private static void add(Items items, List<Access> found, BiFunction<RowMark, String, Access> access) {
        items.added().forEach(item -> found.add(access.apply(RowMark.NEW, item)));
        items.removed().forEach(item -> found.add(access.apply(RowMark.REMOVED, item)));
    }
}
