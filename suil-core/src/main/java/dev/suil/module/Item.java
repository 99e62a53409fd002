package dev.suil.module;

/**
 * A declared resource, with the settings that all types share. Each built-in type adds a method for each of its fields.
 * For a type from a jar, {@link #set} the fields as in a {@code module.yaml}.
 *
 * @param <T> the type of this item
 */
public interface Item<T extends Item<T>> {

    /**
     * Sets a field. One string is a single value; none or several are a list. For a command, one string runs in a
     * shell, and several are the program and its arguments, without a shell.
     */
    T set(String field, String... values);

    /**
     * Sets the handlers that run after the resource changes, such as {@code reload nginx}, or one of the module's
     * handlers.
     */
    T notifies(String... handlers);

    /** Sets the user that runs the operations. Default: root. */
    T as(String user);

    /** Turns a failure into a warning: the run continues, and the handlers do not run. */
    T optional();

    /** Applies the resource on one node of the role only. The other nodes wait until it has succeeded. */
    default T once() {
        return set("once", "yes");
    }

    /** Tries a failed operation up to {@code times} more times, each after a pause of {@code delay} seconds. */
    default T retries(long times, long delay) {
        return set("retries", Long.toString(times)).set("delay", Long.toString(delay));
    }

    /** Sets a text that plans and failures show beside the resource. If the type has a field {@code title}, sets that. */
    default T title(String title) {
        return set("title", title);
    }
}
