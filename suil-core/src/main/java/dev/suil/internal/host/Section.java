package dev.suil.internal.host;

/**
 * One of several scripts that run as one.
 *
 * @param name the name for messages, such as {@code the package.apt facts}
 * @param script POSIX sh; runs with empty standard input
 * @param aside whether it runs at the same time as the sections before it
 * @param shares whether it needs no subshell: it never calls {@code exit}, {@code exec} or {@code cd}, sets no option,
 *     and uses no variable that it has not set
 */
public record Section(String name, String script, boolean aside, boolean shares) {

    public Section(String name, String script) {
        this(name, script, false, false);
    }

    /** A section that needs no subshell. */
    public static Section sharing(String name, String script) {
        return new Section(name, script, false, true);
    }

    /** Returns a copy that does not wait for the sections before it. */
    public Section startingAtOnce() {
        return new Section(name, script, true, shares);
    }
}
