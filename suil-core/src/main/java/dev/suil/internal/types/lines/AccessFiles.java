package dev.suil.internal.types.lines;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/** Knows the files that decide who gets in. Pruning never makes them admit more. */
public final class AccessFiles {

    private static final Pattern GRANTING = Pattern.compile(
            "/etc/sudoers|/etc/sudoers\\.d/.*|/etc/doas\\.conf" + "|.*/authorized_(keys|principals)2?(\\.d)?(/[^/]+)?");

    private static final Pattern LIMITING = Pattern.compile("/etc/ssh/sshd_config(\\.d(/.*)?)?|/etc/default/ssh"
            + "|/etc/systemd/system/sshd?\\.(service|socket)(\\.d/.*)?"
            + "|/etc/pam\\.(conf|d/.*)|/usr/share/pam-configs/.*|/etc/security/(?!limits).*|/etc/login\\.defs"
            + "|/etc/(g?shadow|passwd|group|securetty|nologin|hosts\\.deny|cron\\.(allow|deny)|at\\.(allow|deny))"
            + "|.*/pg_(hba|ident)\\.conf|/etc/(redis|valkey)/.*"
            + "|/etc/nftables\\.conf|/etc/(iptables|ufw|firewalld)/.*|/etc/sysconfig/(ip6?tables|nftables\\.conf)");

    private static final Pattern OF_DATABASE = Pattern.compile("/etc/(mysql|my\\.cnf|postgresql/).*");

    private static final Pattern DATABASE_ACCESS = Pattern.compile("(?mi)^\\s*(bind[-_]address|skip[-_]networking"
            + "|require[-_]secure[-_]transport|listen_addresses|hba_file|datadir|data_directory)\\b");

    /** Lines of sudoers that give no right: settings, and rules that only forbid. */
    private static final Pattern NO_GRANT = Pattern.compile("(?s)(Defaults|[@#]include|\\w+_Alias).*"
            + "|[^=]*=([\\s\\\\]*(\\([^)]*\\))?([\\s\\\\]*[A-Z_]+:)*[\\s\\\\]*![^,]*(,|$))+");

    private AccessFiles() {}

    /** Whether each line of the file lets a user in, or gives a right. */
    public static boolean grants(String path) {
        return (path.startsWith("/etc/") || path.contains("/authorized_"))
                && GRANTING.matcher(path).matches();
    }

    /** Whether the file {@link #grants} or {@link #limits} with some content. */
    public static boolean concerns(String path) {
        return grants(path)
                || LIMITING.matcher(path).matches()
                || OF_DATABASE.matcher(path).matches();
    }

    /** Like {@link #grants}, but not for a main file, whose rules the system and other users need too. */
    public static boolean isAdoptable(String path) {
        return grants(path) && !path.equals("/etc/sudoers") && !path.equals("/etc/doas.conf");
    }

    /** Whether taking a setting out of the file could let more users in. */
    public static boolean limits(String path, String content) {
        return LIMITING.matcher(path).matches()
                || OF_DATABASE.matcher(path).matches()
                        && DATABASE_ACCESS.matcher(content).find();
    }

    /** Why pruning keeps such a setting. That of a database server can open it as well as close it. */
    public static String whyKept(String path) {
        return LIMITING.matcher(path).matches() || grants(path)
                ? Messages.text("FileRemoval.limits")
                : Messages.text("AccessFiles.database");
    }

    /** Whether a line that suil added to the file gives access, so that its removal can only narrow it. */
    public static boolean isGrant(String path, String line) {
        String text = line.strip();
        if (text.isEmpty() || text.startsWith("#") && !text.matches("#[0-9].*")) {
            return false;
        } else if (path.endsWith("/pg_hba.conf")) {
            return !text.matches(".*\\sreject\\b.*");
        }
        return grants(path)
                && !(path.startsWith("/etc/sudoers") && NO_GRANT.matcher(text).matches());
    }

    /** Whether the line must stay although suil added it. */
    public static boolean isLimit(String path, String line) {
        String text = line.strip();
        boolean comment = text.isEmpty() || text.startsWith("#") && !text.startsWith("#include");
        return !comment && !isGrant(path, line) && (grants(path) || limits(path, line));
    }

    /** The lines of a file. A line that ends in a backslash includes the next. */
    public static List<String> rules(String content) {
        return List.of(content.split("(?<=(?<!\\\\)\n)"));
    }

    /** The marks of the lines that give access. */
    public static List<String> marks(String path, Bytes content) {
        return rules(new String(content.toArray(), StandardCharsets.UTF_8)).stream()
                .filter(line -> isGrant(path, line))
                .map(AccessFiles::mark)
                .toList();
    }

    /** Identifies a line without storing it. */
    public static String mark(String line) {
        return Bytes.of(line.strip()).sha256().substring(0, 16);
    }
}
