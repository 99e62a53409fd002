package dev.suil.internal.types;

import dev.suil.resource.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The default validators for files in which a mistake can lock out all users. A module can use its own command instead.
 */
final class Validators {

    private static final Command SUDOERS = shell("command -v visudo >/dev/null || exit 0; visudo -cf %s");

    /** sshd also reports other problems, such as missing host keys. Only messages that name the file count. */
    private static final Command SSHD = shell("""
            sshd=$(command -v sshd) || exit 0
            why=$("$sshd" -t -f %s 2>&1) && exit 0
            case $why in *%s*) echo "$why" >&2; exit 1;; esac
            """);

    /** Only parse errors count if the current file has errors too: a device may be missing for another reason. */
    private static final Command FSTAB = shell("""
            command -v findmnt >/dev/null || exit 0
            why=$(findmnt --verify --tab-file %s 2>&1) && exit 0
            case $why in
              *'parse error at'*) ;;
              *) findmnt --verify >/dev/null 2>&1 || exit 0;;
            esac
            echo "$why" >&2
            exit 1
            """);

    /** Accepts any file. */
    static final Command NONE = shell(": %s");

    private Validators() {}

    /** Returns {@code own} if set, otherwise the default validator for {@code path}; null if there is none. */
    static @Nullable Command of(String path, @Nullable Command own) {
        if (own != null) {
            return own;
        } else if (path.matches("/etc/sudoers|/etc/sudoers\\.d/.*")) {
            return SUDOERS;
        } else if (path.matches("/etc/ssh/sshd_config|/etc/ssh/sshd_config\\.d/.*")) {
            return SSHD;
        }
        return path.equals("/etc/fstab") ? FSTAB : null;
    }

    private static Command shell(String text) {
        return new Command(List.of(text), true);
    }
}
