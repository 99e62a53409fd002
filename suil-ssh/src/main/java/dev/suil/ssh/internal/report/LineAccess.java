package dev.suil.ssh.internal.report;

import dev.suil.internal.types.file.AccessFiles;
import dev.suil.ssh.RunEvent.ShownChange;
import dev.suil.ssh.internal.report.Access.Way;
import dev.suil.ssh.internal.report.ChangeWords.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the access in the changed lines of the files of sudo, sshd and PostgreSQL. */
final class LineAccess {

    /** A list of sshd. The indented ones belong to a {@code Match}. */
    private static final Pattern ALLOW = Pattern.compile("(?is)(Allow(?:Users|Groups))[\\s=]+([^#]*).*");

    private LineAccess() {}

    static void ofLines(ReportedStep step, List<Access> found) {
        String path = step.path();
        boolean sshd = path.startsWith("/etc/ssh/sshd_config");
        boolean unread = path.matches("/etc/sudoers\\.d/(.*\\..*|.*~)"); // sudo skips such names
        if (unread || !sshd && !AccessFiles.grants(path) && !path.endsWith("/pg_hba.conf")) {
            return;
        }
        List<String> before = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (ShownChange change : step.changes()) {
            for (String diff : DiffLines.among(List.of(change))) {
                before.addAll(side(diff, '+', sshd));
                after.addAll(side(diff, '-', sshd));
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
        Access.add(
                Items.between(grants(path, before), grants(path, after)),
                found,
                (mark, rule) -> path.startsWith("/etc/sudoers")
                        ? new Access(mark, Way.SUDO, rule.split(" ", 2)[0], rule)
                        : Access.other(mark, path + ": " + rule));
    }

    /** The lines of one side of a diff. Unless {@code alone}, the unchanged ones count too, since a rule can go on in them. */
    private static List<String> side(String diff, char other, boolean alone) {
        String text = diff.lines()
                .filter(line ->
                        (DiffLines.isChanged(line) || !alone && line.startsWith(" ")) && line.charAt(0) != other)
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
        return text.replace("\\\n", " ").lines().toList();
    }

    private static List<String> grants(String path, List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith("<")) // stands for what only the host knows
                .filter(line -> AccessFiles.isGrant(path, line)
                        || line.matches("(?s)\\s*(Defaults.*!authenticate|\\w+_Alias).*"))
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
            found.add(Access.other(RowMark.CHANGED, "sshd " + change));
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
}
