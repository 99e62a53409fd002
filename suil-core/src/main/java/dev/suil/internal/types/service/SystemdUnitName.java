package dev.suil.internal.types.service;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceType.BadResource;
import java.util.Set;

/** The names of systemd units. */
public final class SystemdUnitName {

    private static final int LONGEST = 255;
    private static final Set<String> KINDS = Set.of(
            "service", "socket", "timer", "path", "mount", "automount", "swap", "target", "slice", "scope", "device");

    private SystemdUnitName() {}

    /** Whether {@link #full} accepts {@code name}. */
    public static boolean isValid(String name) {
        try {
            return !full(name).isEmpty();
        } catch (BadResource e) {
            return false;
        }
    }

    /** The full name of a unit: {@code nginx.service} for {@code nginx}. */
    public static String full(String name) {
        // A name must not look like a pattern or an option to a shell or systemctl.
        if (!name.matches("[A-Za-z0-9:_.@\\\\][A-Za-z0-9:_.@\\\\-]*") || name.length() > LONGEST) {
            throw new BadResource(Messages.text("OpenRcServiceResource.invalidName", name));
        }
        String full = KINDS.contains(name.substring(name.lastIndexOf('.') + 1)) ? name : name + ".service";
        if (full.contains("@.")) {
            throw new BadResource(Messages.text("SystemdUnitName.missingInstance", name));
        }
        return full;
    }
}
