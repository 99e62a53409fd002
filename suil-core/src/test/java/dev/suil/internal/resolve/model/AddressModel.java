package dev.suil.internal.resolve.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The grammar of IP addresses, with an optional zone and prefix length. */
final class AddressModel {

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String DOTTED = BYTE + "(\\." + BYTE + "){3}";
    private static final String GROUP = "\\p{XDigit}{1,4}";
    private static final Pattern V4 = Pattern.compile(DOTTED + "(/(3[0-2]|[12]?\\d))?");
    private static final Pattern V6 = Pattern.compile("(" + forms() + ")(%[^/]+)?(/(12[0-8]|1[01]\\d|[1-9]?\\d))?");

    private AddressModel() {}

    static boolean is(String text, String family) {
        return family.equals("any")
                || (family.equals("v4") ? V4 : V6).matcher(text).matches();
    }

    /** Eight groups, or at most seven around a gap. */
    private static String forms() {
        List<String> forms = new ArrayList<>(List.of(lastGroups(8)));
        for (int before = 0; before <= 7; before++) {
            String after = IntStream.rangeClosed(0, 7 - before)
                    .mapToObj(AddressModel::lastGroups)
                    .collect(Collectors.joining("|"));
            forms.add(groups(before) + "::(" + after + ")");
        }
        return String.join("|", forms);
    }

    /** The last two groups may be written as an IPv4 address. */
    private static String lastGroups(int count) {
        return count < 2 ? groups(count) : (GROUP + ":").repeat(count - 2) + "(" + groups(2) + "|" + DOTTED + ")";
    }

    private static String groups(int count) {
        return String.join(":", Collections.nCopies(count, GROUP));
    }
}
