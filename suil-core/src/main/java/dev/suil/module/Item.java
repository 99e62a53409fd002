package dev.suil.module;

/**
 * A resource of any type, with fields as in a {@code module.yaml}. Use it for resource types from a jar, which have no
 * method of their own in {@link Resources}.
 */
public interface Item {

    /**
     * Sets a field. One string is a single value; none or several are a list. For a command, one string runs in a
     * shell, and several are the program and its arguments, without a shell.
     */
    Item set(String field, String... values);

    /**
     * Sets the handlers that run after the resource changes, such as {@code reload nginx}, or one of the module's
     * handlers.
     */
    Item notifies(String... handlers);

    /** Sets the user that runs the operations. Default: root. */
    Item as(String user);

    /** Turns a failure into a warning: the run continues, and the handlers do not run. */
    Item optional();

    /** Applies the resource on one node of the role only. The other nodes wait until it has succeeded. */
    default Item once() {
        return set("once", "yes");
    }

    /** Tries a failed operation up to {@code times} more times, each after a pause of {@code delay} seconds. */
    default Item retries(long times, long delay) {
        return set("retries", Long.toString(times)).set("delay", Long.toString(delay));
    }

    /** Sets a text that plans and failures show beside the resource. If the type has a field {@code title}, sets that. */
    default Item title(String title) {
        return set("title", title);
    }
}
