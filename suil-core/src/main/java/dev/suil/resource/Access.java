package dev.suil.resource;

import dev.suil.internal.step.StatedAccess;
import dev.suil.internal.step.Way;

/**
 * A way into a host, or a right on it. Reports show the access that begins and ends before all other changes.
 *
 * <pre>{@code
 * public List<Access> access() {
 *     return List.of(Access.right(user, "publishes to " + queue));
 * }
 * }</pre>
 *
 * <p>Create one with a factory; do not implement this interface.
 */
public interface Access {

    static Access account(String name) {
        return new StatedAccess(Way.ACCOUNT, name, "");
    }

    /** @param right in a few words, such as {@code reads all queues} */
    static Access right(String who, String right) {
        return new StatedAccess(Way.RIGHT, who, right);
    }

    /** @param sender an address or a network; empty for everyone */
    static Access port(String port, String sender) {
        return new StatedAccess(Way.PORT, sender, port);
    }

    /**
     * The kind of access, as in JSON: {@code account}, {@code key}, {@code group}, {@code sudo}, {@code port},
     * {@code other_ports} or {@code right}. Later versions may add more.
     */
    String way();

    /** The account, or the sender that may use a port. */
    String who();

    /** The right or the port; empty for an account. */
    String what();
}
