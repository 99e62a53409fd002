package dev.suil.module;

/**
 * The base class of the resources that {@link Resources} declares. It has the settings that all types share.
 *
 * @param <T> the subclass
 */
public abstract class TypedItem<T extends TypedItem<T>> {

    private final Item item;

    TypedItem(Item item) {
        this.item = item;
    }

    /**
     * Sets the handlers that run after the resource changes, such as {@code reload nginx}, or one of the module's
     * handlers.
     */
    public final T notifies(String... handlers) {
        item.notifies(handlers);
        return self();
    }

    /** Sets the user that runs the operations. Default: root. */
    public final T as(String user) {
        item.as(user);
        return self();
    }

    /** Turns a failure into a warning: the run continues, and the handlers do not run. */
    public final T optional() {
        item.optional();
        return self();
    }

    /** Applies the resource on one node of the role only. The other nodes wait until it has succeeded. */
    public final T once() {
        item.once();
        return self();
    }

    /** Tries a failed operation up to {@code times} more times, each after a pause of {@code delay} seconds. */
    public final T retries(long times, long delay) {
        item.retries(times, delay);
        return self();
    }

    /** Sets a text that plans and failures show beside the resource. */
    public final T title(String title) {
        item.title(title);
        return self();
    }

    final T set(String field, boolean value) {
        return set(field, Boolean.toString(value));
    }

    final T set(String field, long value) {
        return set(field, Long.toString(value));
    }

    final T set(String field, String... values) {
        item.set(field, values);
        return self();
    }

    @SuppressWarnings("unchecked") // T is the class of this object
    private T self() {
        return (T) this;
    }
}
