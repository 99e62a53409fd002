package dev.suil.internal.step;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The kinds of access. */
public enum Way {
    /** An account that can log in. */
    ACCOUNT,
    /** An SSH key of an account. */
    KEY,
    /** The membership of an account in a group. */
    GROUP,
    /** A rule of sudo. */
    SUDO,
    /** A port for one sender. An empty port or sender stands for all. */
    PORT,
    /** All ports that no rule opens. It ends when the firewall is switched on. */
    OTHER_PORTS,
    /** Any other right. */
    RIGHT;

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
