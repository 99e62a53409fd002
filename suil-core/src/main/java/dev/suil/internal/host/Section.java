package dev.suil.internal.host;

/**
 * One of several scripts that run as one.
 *
 * @param name the name for messages, such as {@code the package.apt facts}
 * @param script POSIX sh; runs in its own subshell with empty standard input
 * @param aside whether it runs at the same time as the sections before it
 */
public record Section(String name, String script, boolean aside) {

    public Section(String name, String script) {
        this(name, script, false);
    }

    /** Returns a copy that does not wait for the sections before it. */
    public Section startingAtOnce() {
        return new Section(name, script, true);
    }
}
