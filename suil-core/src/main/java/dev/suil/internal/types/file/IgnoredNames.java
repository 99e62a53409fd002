package dev.suil.internal.types.file;

import dev.suil.internal.support.text.Messages;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of files that the program which reads their folder skips. */
public final class IgnoredNames {

    /** Names that are meant to be skipped. */
    private static final Pattern ON_PURPOSE =
            Pattern.compile("\\..*|README.*|.*\\.(disabled?|off|old|bak|orig|dist|example|sample)");

    private IgnoredNames() {}

    /** Null if the file is read, or suil does not know its folder. */
    public static @Nullable String reason(String path, String family) {
        int slash = path.lastIndexOf('/');
        String name = path.substring(slash + 1);
        String reason = slash < 0 ? null : reason(path.substring(0, slash), name, family.equals("debian"));
        return reason == null || ON_PURPOSE.matcher(name).matches() ? null : reason;
    }

    private static @Nullable String reason(String folder, String name, boolean debian) {
        return switch (folder) {
            case "/etc/sudoers.d" ->
                name.contains(".") || name.endsWith("~") ? Messages.text("IgnoredNames.sudo") : null;
            case "/etc/cron.d", "/etc/cron.hourly", "/etc/cron.daily", "/etc/cron.weekly", "/etc/cron.monthly" ->
                debian ? plain(name, "cron") : null;
            case "/etc/network/if-up.d",
                    "/etc/network/if-down.d",
                    "/etc/network/if-pre-up.d",
                    "/etc/network/if-post-down.d",
                    "/etc/kernel/postinst.d" -> debian ? plain(name, "run-parts") : null;
            case "/etc/apt/apt.conf.d" -> ofApt(name, ".conf");
            case "/etc/apt/preferences.d" -> ofApt(name, ".pref");
            case "/etc/apt/sources.list.d" -> ending(name, "apt", ".list", ".sources");
            case "/etc/apt/trusted.gpg.d" -> ending(name, "apt", ".gpg", ".asc");
            case "/etc/yum.repos.d" -> ending(name, "dnf", ".repo");
            case "/etc/sysctl.d" -> ending(name, "sysctl", ".conf");
            case "/etc/modprobe.d" -> ending(name, "modprobe", ".conf");
            case "/etc/ld.so.conf.d" -> ending(name, "ldconfig", ".conf");
            case "/etc/security/limits.d" -> ending(name, "pam_limits", ".conf");
            case "/etc/ssh/sshd_config.d", "/etc/ssh/ssh_config.d" -> ending(name, "OpenSSH", ".conf");
            case "/etc/modules-load.d", "/etc/tmpfiles.d", "/etc/sysusers.d" -> ending(name, "systemd", ".conf");
            case "/etc/udev/rules.d" -> ending(name, "udev", ".rules");
            case "/etc/fail2ban/jail.d" -> ending(name, "fail2ban", ".conf", ".local");
            case "/etc/profile.d" -> debian ? ending(name, "/etc/profile", ".sh", ".csh") : null;
            case "/usr/local/share/ca-certificates" -> debian ? ending(name, "update-ca-certificates", ".crt") : null;
            // A drop-in can name an environment file beside it.
            default ->
                folder.startsWith("/etc/systemd/") && folder.endsWith(".d") && !name.contains("env")
                        ? ending(name, "systemd", ".conf")
                        : null;
        };
    }

    private static @Nullable String plain(String name, String reader) {
        return name.matches("[\\w-]+") ? null : Messages.text("IgnoredNames.characters", reader);
    }

    private static @Nullable String ofApt(String name, String ending) {
        return name.matches("[\\w:-]+|[\\w:.-]+" + Pattern.quote(ending))
                ? null
                : Messages.text("IgnoredNames.otherEnding", ending);
    }

    private static @Nullable String ending(String name, String reader, String... endings) {
        return Stream.of(endings).anyMatch(name::endsWith)
                ? null
                : Messages.text("IgnoredNames.ending", reader, String.join(", ", endings));
    }
}
