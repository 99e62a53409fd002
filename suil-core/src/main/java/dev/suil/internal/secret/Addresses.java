package dev.suil.internal.secret;

import dev.suil.resource.Bytes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows where a URL can have a login or a token. */
public final class Addresses {

    private static final Pattern LOGIN = Pattern.compile("(?<=://)([^\\s/?#]*)@");

    /** A user without a password is a token if it is long, has a digit, and is no mail address. */
    private static final Pattern TOKEN_AS_USER =
            Pattern.compile("(?<=https?://)(?=[\\w.~+=-]*\\d)[\\w.~+=-]{20,}+(?=@)");

    /** The value of a parameter that admits its bearer. */
    private static final Pattern SIGNATURE = Pattern.compile(
            "(?i)(://[^\\s?]*+\\?(?:[^\\s&]*+&)*?(?:[\\w.-]*(?:token|secret|password|signature|api[_-]?key)|sig|auth)=)"
                    + "(?!sha256:|env:|<|\\*\\*\\*|\\[unencrypted]|\\$[({A-Z])[^\\s&#\"']++");

    private Addresses() {}

    public static boolean hasCredentials(String url) {
        return url.contains("://")
                && (login(url).isPresent() || SIGNATURE.matcher(url).find());
    }

    /** The part before the {@code @}, if it has a password or is a token. */
    public static Optional<String> login(String url) {
        Matcher login = LOGIN.matcher(url);
        return login.find()
                        && (login.group(1).contains(":")
                                || TOKEN_AS_USER.matcher(url).find())
                ? Optional.of(login.group(1))
                : Optional.empty();
    }

    public static String withoutLogin(String url) {
        return LOGIN.matcher(url).replaceFirst("");
    }

    /** Without the login and the parameters. */
    public static String bare(String url) {
        return withoutLogin(url).replaceFirst("[?#].*", "");
    }

    /**
     * Stands for an address where others may read it. It leaves out the password, which could be guessed from a digest.
     * Hosts store it, and {@code stamp-convert.sh} computes the same.
     */
    public static String digest(String url) {
        return "address:"
                + Bytes.of(url.replaceFirst("(://[^/?#:]*):[^/?#]*@", "$1@")).sha256();
    }

    /** Replaces the tokens in the URLs of a text. */
    static String masked(String text, String mark) {
        if (!text.contains("://")) {
            return text;
        }
        String shown = TOKEN_AS_USER.matcher(text).replaceAll(mark);
        for (String before = ""; !before.equals(shown); ) {
            before = shown;
            shown = SIGNATURE.matcher(shown).replaceAll("$1" + mark);
        }
        return shown;
    }
}
