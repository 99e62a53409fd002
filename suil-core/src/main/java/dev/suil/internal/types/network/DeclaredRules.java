package dev.suil.internal.types.network;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Trees;
import dev.suil.internal.types.network.FirewallPorts.Ports;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the firewall items of all modules allow together. It shows which listening ports a change closes.
 *
 * @param rules the lines of each item; empty for an item that is absent
 */
record DeclaredRules(Map<String, String> rules) {

    static final DeclaredRules NONE = new DeclaredRules(Map.of());

    /** The rules before the firewall is switched on. */
    static final String EVERYTHING = "accept";

    static final Fact<Trees.Key, Trees.Entries> ENTRIES =
            new Fact<>(Trees.INSTANCE, Trees.Key.all(FirewallDefault.FOLDER));

    private static final Pattern RULE = Pattern.compile("(ip6? saddr \\S+ )?(?:(tcp|udp) dport \\{ (.*) } )?accept");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    /** Who can use a port, from few to many. */
    private enum Reach {
        NOBODY,
        SOME,
        EVERYONE
    }

    DeclaredRules {
        rules = Map.copyOf(rules);
    }

    /** Returns a copy that includes {@code resource}, if that is an item. */
    DeclaredRules and(Resource resource) {
        if (!(resource instanceof FirewallRules item) || rules.containsKey(item.name())) {
            return this;
        }
        Map<String, String> all = new HashMap<>(rules);
        Bytes lines = item.rules();
        all.put(item.name(), lines == null ? "" : new String(lines.toArray(), StandardCharsets.UTF_8));
        return new DeclaredRules(all);
    }

    /** The rule files that an earlier {@code directory} with {@code purge} removes. */
    static Map<String, String> purged(Facts facts) {
        Map<String, String> files = new TreeMap<>();
        if (facts.has(ENTRIES)) {
            files.putAll(facts.get(FirewallPorts.ALL).rules());
            List<String> left = facts.get(ENTRIES).paths();
            files.keySet().removeIf(name -> left.contains(FirewallDefault.FOLDER + "/" + name + ".nft"));
        }
        return files;
    }

    /** Adds a risk if, once all items are applied, fewer senders can use a listening port than {@code before}. */
    Plan withClosing(Plan plan, Collection<String> before, Facts facts) {
        Ports ports = facts.get(FirewallPorts.ALL);
        Map<String, String> files = new HashMap<>(ports.rules());
        files.keySet().removeAll(purged(facts).keySet());
        files.putAll(rules);
        Collection<String> after = files.values();
        List<String> sorted = new ArrayList<>(ports.listening());
        sorted.sort(Comparator.comparingInt(DeclaredRules::number));
        List<String> closing = new ArrayList<>();
        for (String port : sorted) {
            Reach then = reach(after, port);
            if (then.compareTo(reach(before, port)) < 0) {
                closing.add(then == Reach.NOBODY ? port : Messages.text("DeclaredRules.limited", port));
            }
        }
        return closing.isEmpty()
                ? plan
                : plan.withRisk(Messages.text("DeclaredRules.closes", String.join(", ", closing)));
    }

    private static Reach reach(Collection<String> files, String port) {
        return files.stream()
                .flatMap(String::lines)
                .map(RULE::matcher)
                .filter(Matcher::matches)
                .filter(rule -> rule.group(2) == null || port.endsWith(rule.group(2)) && has(rule.group(3), port))
                .map(rule -> rule.group(1) == null ? Reach.EVERYONE : Reach.SOME)
                .max(Comparator.naturalOrder())
                .orElse(Reach.NOBODY);
    }

    private static boolean has(String ranges, String port) {
        return RANGE.matcher(ranges)
                .results()
                .anyMatch(range -> Integer.parseInt(range.group(1)) <= number(port)
                        && number(port) <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }

    private static int number(String port) {
        return Integer.parseInt(port.substring(0, port.indexOf('/')));
    }
}
