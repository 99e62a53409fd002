package dev.suil.resource;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A way into a host, or a right on it. Reports show the access that begins and ends before all other changes.
 *
 * <pre>{@code
 * public List<Access> access() {
 *     return List.of(Access.right(user, "publishes to " + queue));
 * }
 * }</pre>
 */
public final class Access {

    /** The kinds of access. Later versions may add more. */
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

    private final Way way;
    private final String who;
    private final String what;

    private Access(Way way, String who, String what) {
        this.way = way;
        this.who = Objects.requireNonNull(who, "who");
        this.what = Objects.requireNonNull(what, "what");
    }

    /** Access of any kind. See {@link #who} and {@link #what}. */
    public static Access of(Way way, String who, String what) {
        return new Access(way, who, what);
    }

    public static Access account(String name) {
        return new Access(Way.ACCOUNT, name, "");
    }

    /** @param right in a few words, such as {@code reads all queues} */
    public static Access right(String who, String right) {
        return new Access(Way.RIGHT, who, right);
    }

    /** @param sender an address or a network; empty for everyone */
    public static Access port(String port, String sender) {
        return new Access(Way.PORT, sender, port);
    }

    public Way way() {
        return way;
    }

    /** The account, or the sender that may use a port. */
    public String who() {
        return who;
    }

    /** The right or the port; empty for an account. */
    public String what() {
        return what;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Access that && way == that.way && who.equals(that.who) && what.equals(that.what);
    }

    @Override
    public int hashCode() {
        return Objects.hash(way, who, what);
    }

    @Override
    public String toString() {
        return (way + " " + who + " " + what).strip();
    }
}
