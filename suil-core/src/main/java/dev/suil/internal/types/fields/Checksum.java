package dev.suil.internal.types.fields;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The expected checksum of a downloaded file.
 *
 * @param algorithm {@code sha256}, {@code sha512}, {@code sha1} or {@code md5}
 * @param value the hex digits, or the URL of a list of digests that the node reads
 */
public record Checksum(String algorithm, String value) {

    private static final Map<String, Integer> DIGITS = Map.of("sha256", 64, "sha512", 128, "sha1", 40, "md5", 32);

    /** Parses {@code sha256:} followed by hex digits or a URL. */
    public static Checksum of(String text) {
        int colon = text.indexOf(':');
        String algorithm = text.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT);
        String value = text.substring(colon + 1);
        if (DIGITS.containsKey(algorithm) && value.matches("(https?|ftp)://[!-~]+")) {
            return new Checksum(algorithm, value);
        } else if (!value.matches("[0-9a-fA-F]{" + DIGITS.getOrDefault(algorithm, 0) + "}") || value.isEmpty()) {
            throw new BadResource(Messages.text("Checksum.invalid"));
        }
        return new Checksum(algorithm, value.toLowerCase(Locale.ROOT));
    }

    /** The SHA-256 in hex; null if this checksum uses another algorithm or refers to a list. */
    @Nullable
    public String sha256() {
        return algorithm.equals("sha256") && !isListed() ? value : null;
    }

    /** True if the node must read the digest from a list. */
    public boolean isListed() {
        return value.contains("/");
    }

    /** The address of the list of digests; empty if there is none. */
    public String list() {
        return isListed() ? value : "";
    }

    /** Script lines that set {@code $wanted} to the digest of the file at {@code $suil_url}. A list is at {@code $suil_list}. */
    public String wanted() {
        if (!isListed()) {
            return "wanted=" + value + "\n";
        }
        return get() + Bundled.script(Checksum.class, "checksum-listed.sh")
                + "wanted=$(suil_listed \"$suil_list\" \"${suil_url%%[?#]*}\" " + DIGITS.get(algorithm)
                + ")\n[ -n \"$wanted\" ] || { echo " + Sh.quote(Messages.text("Checksum.notInList", algorithm))
                + " >&2; exit 1; }\n";
    }

    /** Script lines that fail if {@code file}, a shell word, is not the {@link #wanted} one. */
    public String verify(String file) {
        return wanted() + "sum=" + algorithm + "sum file=" + file + "\n"
                + Bundled.script(Checksum.class, "checksum-verify.sh");
    }

    @Override
    public String toString() {
        return algorithm + ":" + value;
    }

    /** {@code suil_get URL} prints a remote file. */
    public static String get() {
        return Bundled.script(Checksum.class, "get.sh");
    }
}
