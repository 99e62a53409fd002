package dev.suil.internal.types.source;

import dev.suil.internal.secret.Addresses;
import dev.suil.resource.Sh;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The URL of a repository. git would keep a login in the tree's configuration and pass it to its helpers as an argument.
 * So it gets the URL without the login, and asks a credential helper that reads the environment.
 */
record GitAddress(String url) {

    private static final String HELPER = "!f() { printf \"%s\\n\" \"$SUIL_GIT_LOGIN\"; }; f";

    private Optional<String> userInfo() {
        return Addresses.login(url).filter(any -> url.matches("https?://.*"));
    }

    /** What git gets as the URL. */
    String stored() {
        return userInfo().isPresent() ? Addresses.withoutLogin(url) : url;
    }

    /** The answer of the credential helper; empty without a login. */
    String login() {
        return userInfo()
                .map(text -> (text + (text.contains(":") ? "" : ":")).split(":", 2))
                .map(parts -> "username=" + decoded(parts[0]) + "\npassword=" + decoded(parts[1]))
                .orElse("");
    }

    /** In a login, a plus sign and a stray percent sign stand for themselves. */
    private static String decoded(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?![2-9A-Fa-f]\\p{XDigit})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /**
     * Script lines that make git use the {@link #login} for this server, and no other helper.
     *
     * @param login a shell word
     */
    String exports(String login) {
        if (userInfo().isEmpty()) {
            return "unset SUIL_GIT_LOGIN GIT_CONFIG_PARAMETERS\n";
        }
        String key = "credential." + stored().replaceFirst("(://[^/]*).*", "$1") + ".helper=";
        return "SUIL_GIT_LOGIN=" + login + "\nexport SUIL_GIT_LOGIN GIT_CONFIG_PARAMETERS="
                + Sh.quote("'" + key + "' '" + key + HELPER + "'") + "\n";
    }
}
