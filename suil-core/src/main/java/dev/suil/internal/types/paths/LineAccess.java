package dev.suil.internal.types.paths;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.ListChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.AccessFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the access in the lines of the files of sudo, sshd and PostgreSQL. */
public final class LineAccess {

    /** A list of sshd. The indented ones belong to a {@code Match}. */
    private static final Pattern ALLOW = Pattern.compile("(?is)(Allow(?:Users|Groups))[\\s=]+([^#]*).*");

    /** sudo skips such names. */
    private static final Pattern UNREAD = Pattern.compile("/etc/sudoers\\.d/(.*\\..*|.*~)");

    private static final Pattern WIDENS_SUDO = Pattern.compile("(?s)\\s*(Defaults.*!authenticate|\\w+_Alias).*");

    private LineAccess() {}

    /** Whether the lines of this file give access. */
    public static boolean isIn(String path) {
        return isOfSshd(path) || path.endsWith("/pg_hba.conf") || givesAccess(path);
    }

    private static boolean givesAccess(String path) {
        return AccessFiles.grants(path) && !UNREAD.matcher(path).matches();
    }

    private static boolean isOfSshd(String path) {
        return path.startsWith("/etc/ssh/sshd_config");
    }

    static List<AccessChange> between(String path, FileState before, FileState after) {
        if (after.type() == FileState.Type.UNKNOWN || !isIn(path)) {
            return List.of();
        }
        Optional<String> old = text(before);
        Optional<String> then = text(after);
        if (old.isPresent() && then.isPresent()) {
            return between(path, old.get(), then.get());
        }
        return before.isFile() && !after.exists() ? ofUnread(path) : List.of();
    }

    /** For a file that goes, and whose lines are not known. */
    public static List<AccessChange> ofUnread(String path) {
        return givesAccess(path) ? List.of(AccessChange.of(Effect.ENDS, Way.RIGHT, "", path)) : List.of();
    }

    private static Optional<String> text(FileState state) {
        return state.isFile()
                ? state.bytes().map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                : Optional.of("");
    }

    public static List<AccessChange> between(String path, String before, String after) {
        if (!isIn(path)) {
            return List.of();
        } else if (isOfSshd(path)) {
            return Stream.of("AllowUsers", "AllowGroups")
                    .flatMap(list -> ofList(list, names(list, before), names(list, after)).stream())
                    .toList();
        }
        List<AccessChange> rules = AccessChange.between(Way.RIGHT, path, grants(path, before), grants(path, after));
        return !path.startsWith("/etc/sudoers")
                ? rules
                : rules.stream()
                        .map(rule -> AccessChange.of(
                                rule.effect(), Way.SUDO, rule.what().split(" ", 2)[0], rule.what()))
                        .toList();
    }

    private static Stream<String> lines(String text) {
        return Stream.of(text.replace("\r\n", "\n").replace("\\\n", " ").split("\n", -1))
                .map(line -> line.replace("\r", "\\r"));
    }

    private static List<String> grants(String path, String text) {
        return lines(text)
                .filter(line -> AccessFiles.isGrant(path, line)
                        || WIDENS_SUDO.matcher(line).matches())
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }

    /** A first list of sshd shuts out all others, and without its last one sshd admits all. */
    private static Optional<AccessChange> ofList(String list, List<String> before, List<String> after) {
        ListChange names = ListChange.between(before, after);
        if (names.size() == 0) {
            return Optional.empty();
        }
        return Optional.of(
                before.isEmpty() || after.isEmpty()
                        ? AccessChange.changed("", "sshd " + list, words(before), words(after))
                        : AccessChange.of(Effect.CHANGES, Way.RIGHT, "", "sshd " + list + ": " + names));
    }

    private static String words(List<String> names) {
        return names.isEmpty() ? Messages.text("Change.unset") : String.join(" ", names);
    }

    private static List<String> names(String list, String text) {
        return lines(text)
                .map(ALLOW::matcher)
                .filter(line -> line.matches() && line.group(1).equalsIgnoreCase(list))
                .flatMap(line -> Stream.of(line.group(2).strip().split("\\s+")))
                .toList();
    }
}
