package dev.suil.internal.types.system;

import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Checks if locales can be used, by name: {@code de_DE.UTF-8}. One listing covers all locales. */
public final class Locales extends BuiltInSource<String, Boolean> {

    public static final Locales INSTANCE = new Locales();

    private Locales() {
        super("locale");
    }

    /** Asks if {@code locale} can be used. */
    public static Fact<String, Boolean> of(String locale) {
        return new Fact<>(INSTANCE, locale);
    }

    @Override
    public String script(List<String> keys) {
        return "locale -a 2>/dev/null\necho end\n";
    }

    @Override
    public Map<String, Boolean> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output);
        Set<String> listed = new HashSet<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            if (line.indexOf(' ') >= 0 || line.isEmpty()) {
                throw answer.wrong();
            }
            listed.add(listedName(line));
        }
        answer.end();
        return byKey(keys, key -> listed.contains(listedName(key)));
    }

    /** The name as {@code locale -a} prints it: the character set in lower case, without dashes. */
    public static String listedName(String name) {
        int dot = name.indexOf('.');
        if (dot < 0) {
            return name;
        }
        int at = name.indexOf('@', dot);
        String set = name.substring(dot, at < 0 ? name.length() : at);
        return name.substring(0, dot)
                + set.toLowerCase(Locale.ROOT).replace("-", "")
                + (at < 0 ? "" : name.substring(at));
    }
}
