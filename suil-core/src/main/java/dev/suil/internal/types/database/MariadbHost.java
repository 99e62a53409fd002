package dev.suil.internal.types.database;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a MariaDB account after the {@code @}: a name, an address, a network with its mask, or a pattern. */
record MariadbHost(String text) {

    private static final String ADDRESS = "\\d{1,3}(?:[.]\\d{1,3}){3}";
    private static final Pattern NETWORK = Pattern.compile("(" + ADDRESS + ")(?:/(" + ADDRESS + "))?");
    private static final long ONE_ADDRESS = 0xffffffffL;

    private record Network(long address, long mask) {}

    static MariadbHost of(String account) {
        return new MariadbHost(account.substring(account.lastIndexOf('@') + 1));
    }

    /** Whether it is the name of one host. MariaDB prefers such an account to that of the host's address. */
    boolean isName() {
        return text.matches("[^%:/]*[A-Za-z][^%:/]*") && !text.equals("localhost");
    }

    /** Whether every client of {@code other} matches this host too. */
    boolean covers(MariadbHost other) {
        Network wide = network();
        Network narrow = other.network();
        if (wide != null && narrow != null) {
            return (narrow.mask & wide.mask) == wide.mask && (narrow.address & wide.mask) == wide.address;
        }
        String pattern = Pattern.quote(text).replace("%", "\\E.*\\Q").replace("_", "\\E.\\Q");
        return other.text.replaceFirst("/.*", "").matches("(?i)" + pattern);
    }

    private @Nullable Network network() {
        Matcher parts = NETWORK.matcher(text);
        return parts.matches()
                ? new Network(number(parts.group(1)), parts.group(2) == null ? ONE_ADDRESS : number(parts.group(2)))
                : null;
    }

    private static long number(String address) {
        return Stream.of(address.split("[.]")).mapToLong(Long::parseLong).reduce(0, (high, low) -> high << 8 | low);
    }
}
