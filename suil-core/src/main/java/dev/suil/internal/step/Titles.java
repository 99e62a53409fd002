package dev.suil.internal.step;

import dev.suil.internal.support.problem.TerminalSanitizer;
import org.jspecify.annotations.Nullable;

/** Formats the title of an item, as suil shows it in plans and failures. */
public final class Titles {

    private Titles() {}

    /** Returns the address of a resource with its title, if it has one: {@code file /etc/motd "Greet the users"}. */
    public static String beside(Object address, @Nullable String title) {
        return title == null ? address.toString() : address + " " + quoted(title);
    }

    /** Returns the title in quotes, on one line. */
    public static String quoted(String title) {
        return '"' + TerminalSanitizer.inLine(title) + '"';
    }
}
