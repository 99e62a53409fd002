package dev.suil.internal.host;

/**
 * One of several scripts that run as one.
 *
 * @param name the name for messages, such as {@code the package.apt facts}
 * @param script POSIX sh; runs with empty standard input
 * @param aside whether it runs at the same time as the sections before it
 * @param shares whether it needs no subshell: it never calls {@code exit}, {@code exec} or {@code cd}, sets no option,
 *     and uses no variable that it has not set
 * @param allowance how many bytes of its output do not count towards the size limit of a response
 */
public record Section(String name, String script, boolean aside, boolean shares, int allowance) {

    public Section(String name, String script) {
        this(name, script, false, false, 0);
    }

    /** A section that needs no subshell. */
    public static Section sharing(String name, String script) {
        return new Section(name, script, false, true, 0);
    }

    /** Returns a copy that does not wait for the sections before it. */
    public Section startingAtOnce() {
        return new Section(name, script, true, shares, allowance);
    }

    /** Returns a copy with another {@link #allowance}. */
    public Section allowing(int bytes) {
        return new Section(name, script, aside, shares, bytes);
    }
}
