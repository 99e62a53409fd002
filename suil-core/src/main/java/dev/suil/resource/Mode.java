package dev.suil.resource;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * File permissions in octal or symbolic form, as for {@code chmod}. {@code 0644}, {@code "0644"}, {@code 644} and
 * {@code 0o644} are equivalent.
 *
 * @param text four octal digits, or a symbolic mode such as {@code u=rwX,go-w}
 */
public record Mode(String text) {

    private static final Pattern DIGITS = Pattern.compile("(?:0o)?0*([0-7]{1,4})");
    private static final Pattern CHANGE = Pattern.compile("([ugoa]*)([-+=])([rwxXst]*)");
    private static final Pattern CHANGES = Pattern.compile(CHANGE + "(?:," + CHANGE + ")*");
    private static final Pattern ADDS_EXECUTE = Pattern.compile("[+=][rwXst]*x");

    /** Bits that a symbolic mode without {@code u}, {@code g}, {@code o} or {@code a} never touches: the umask 022. */
    private static final int UMASK = 0022;

    /** Parses a mode; returns empty if {@code text} is invalid. */
    public static Optional<Mode> parse(String text) {
        Matcher digits = DIGITS.matcher(text);
        if (digits.matches()) {
            return Optional.of(new Mode("0".repeat(4 - digits.group(1).length()) + digits.group(1)));
        }
        return CHANGES.matcher(text).matches() ? Optional.of(new Mode(text)) : Optional.empty();
    }

    /**
     * The permission bits of a file with this mode. Applying a mode twice gives the same bits as applying it once.
     *
     * @param before the file's current bits, or the default bits for a new file
     * @param directory whether it is a directory; {@code X} then means {@code x}
     */
    public int of(int before, boolean directory) {
        if (DIGITS.matcher(text).matches()) {
            return Integer.parseInt(text, 8);
        }
        boolean executable =
                directory || (before & 0111) != 0 || ADDS_EXECUTE.matcher(text).find();
        int mode = before;
        Matcher change = CHANGE.matcher(text);
        while (change.find()) {
            boolean all = change.group(1).isEmpty();
            int who = who(all ? "a" : change.group(1));
            int bits = bits(change.group(3), executable) & who & (all ? ~UMASK : ~0);
            mode = switch (change.group(2)) {
                case "+" -> mode | bits;
                case "-" -> mode & ~bits;
                default -> (mode & ~who) | bits;
            };
        }
        return mode;
    }

    private static int who(String letters) {
        int who = 0;
        for (char letter : letters.toCharArray()) {
            who |= switch (letter) {
                case 'u' -> 04700;
                case 'g' -> 02070;
                case 'o' -> 01007;
                default -> 07777;
            };
        }
        return who;
    }

    private static int bits(String letters, boolean executable) {
        int bits = 0;
        for (char letter : letters.toCharArray()) {
            bits |= switch (letter) {
                case 'r' -> 0444;
                case 'w' -> 0222;
                case 'x' -> 0111;
                case 'X' -> executable ? 0111 : 0;
                case 's' -> 06000;
                default -> 01000;
            };
        }
        return bits;
    }

    @Override
    public String toString() {
        return text;
    }
}
