package dev.suil.internal.importer.playbook;

import dev.suil.data.Value;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.text.Messages;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host of the inventory, as the plays see it.
 *
 * @param groups all its groups, without {@code all}
 * @param variables its variables as they are written
 * @param computed those with expressions that data cannot hold
 * @param connection its connection variables
 * @param settings the defaults of {@code ansible.cfg}, as variables
 * @param locked its files of variables that no password decrypts
 */
public record ImportedHost(
        String name,
        List<String> groups,
        Map<String, Value> variables,
        Set<String> computed,
        Map<String, Value> connection,
        Map<String, Value> settings,
        List<String> locked) {

    /** A connection setting. A variable outranks the keyword, which outranks {@code ansible.cfg}. */
    String setting(@Nullable Object keyword, String... names) {
        for (String variable : names) {
            if (connection.containsKey(variable)) {
                return Plain.text(connection.get(variable));
            }
        }
        return Plain.text(keyword != null ? keyword : settings.get(names[0]));
    }

    /** The hosts that the pattern of a play selects. */
    static List<ImportedHost> matching(List<String> patterns, List<ImportedHost> all) {
        List<String> parts = patterns.stream()
                .flatMap(one ->
                        Stream.of(one.split(one.contains(",") || one.startsWith("~") ? "," : "[:\\s](?![^\\[]*])")))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        List<String> plain =
                parts.stream().filter(part -> !part.matches("[!&].*")).toList();
        Set<ImportedHost> chosen = Collections.newSetFromMap(new IdentityHashMap<>());
        (plain.isEmpty() && !parts.isEmpty() ? List.of("all") : plain).forEach(part -> chosen.addAll(named(part, all)));
        for (String part : parts) {
            if (part.startsWith("&")) {
                chosen.retainAll(named(part.substring(1), all));
            } else if (part.startsWith("!")) {
                named(part.substring(1), all).forEach(chosen::remove);
            }
        }
        return all.stream().filter(chosen::contains).toList();
    }

    private static List<ImportedHost> named(String pattern, List<ImportedHost> all) {
        GapException.throwIf(!pattern.startsWith("~") && pattern.contains("["), Messages.text("ImportedHost.position"));
        try {
            Predicate<String> matches = pattern.startsWith("~")
                    ? Pattern.compile("^(?:" + pattern.substring(1) + ")").asPredicate()
                    : Glob.of(pattern)::matches;
            return all.stream()
                    .filter(host -> matches.test("all")
                            || matches.test(host.name)
                            || host.groups.stream().anyMatch(matches))
                    .toList();
        } catch (PatternSyntaxException e) {
            throw new GapException(Messages.text("ImportedHost.invalidPattern"));
        }
    }
}
