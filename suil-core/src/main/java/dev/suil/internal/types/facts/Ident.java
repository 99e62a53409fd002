package dev.suil.internal.types.facts;

import org.jspecify.annotations.Nullable;

/**
 * A user or a group as an owner, by name and number. A node reports both. For a predicted owner, often only one is
 * known.
 *
 * @param name null if it is not known, or if no account has the number
 * @param id null if it is not known
 */
public record Ident(@Nullable String name, @Nullable Long id) {

    private static final int LONGEST_ID = 10;

    /** The owner {@code wanted}, which is a name or a number. The other value is not known. */
    public static Ident of(String wanted) {
        return isNumber(wanted) ? new Ident(null, Long.valueOf(wanted)) : new Ident(wanted, null);
    }

    /** True if this is {@code wanted}: a number if it has only digits, otherwise a name. */
    public boolean is(String wanted) {
        return isNumber(wanted) ? id != null && id.equals(Long.valueOf(wanted)) : wanted.equals(name);
    }

    /** The name, or the number if the name is not known. */
    public String shown() {
        return name != null ? name : id != null ? id.toString() : "unknown";
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.length() <= LONGEST_ID && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
