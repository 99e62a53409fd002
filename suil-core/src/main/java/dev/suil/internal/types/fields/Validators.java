package dev.suil.internal.types.fields;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The default validators for files in which a mistake can lock out all users. A module can use its own command instead.
 */
public final class Validators {

    private static final Command SUDOERS = shell("command -v visudo >/dev/null || exit 0; visudo -cf %s");

    /** Accepts any file. */
    public static final Command NONE = shell(": %s");

    private Validators() {}

    /** Returns {@code own} if set, otherwise the default validator for {@code path}; null if there is none. */
    public static @Nullable Command of(String path, @Nullable Command own) {
        if (own != null) {
            return own;
        } else if (path.equals("/etc/sudoers") || path.startsWith("/etc/sudoers.d/")) {
            return SUDOERS;
        } else if (path.equals("/etc/ssh/sshd_config") || path.startsWith("/etc/ssh/sshd_config.d/")) {
            return shell(Bundled.script(Validators.class, "validate-sshd.sh"));
        }
        return path.equals("/etc/fstab") ? shell(Bundled.script(Validators.class, "validate-fstab.sh")) : null;
    }

    private static Command shell(String text) {
        return new Command(List.of(text), true);
    }
}
