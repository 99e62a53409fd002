package dev.suil.internal.types.network;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.network.FirewallPorts.Ports;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    static final Pattern RULE = Pattern.compile("(?:ip6? saddr (\\S+) )?(?:(tcp|udp) dport \\{ (.*) } )?accept");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    private static final Comparator<String> BY_NUMBER =
            Comparator.comparingInt(DeclaredRules::number).thenComparing(Comparator.naturalOrder());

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

    /**
     * Adds a risk if, once all items are applied, fewer senders can use a listening port than {@code before}, or
     * everyone can use a published port that was limited.
     */
    Work withClosing(Work plan, Collection<String> before, Facts facts) {
        Ports ports = facts.get(FirewallPorts.ALL);
        Collection<String> after = after(facts);
        Set<String> published = single(ports.published());
        Set<String> all = single(ports.listening());
        all.addAll(published);
        List<CharSequence> closing = new ArrayList<>();
        List<String> opening = new ArrayList<>();
        for (String port : all) {
            Reach now = reach(before, port);
            Reach then = reach(after, port);
            if (published.contains(port) && !names(after, port)) {
                if (isLimited(before, port)) {
                    opening.add(port);
                }
            } else if (then.compareTo(now) < 0
                    || published.contains(port)
                            && then == Reach.SOME
                            && !names(ports.rules().values(), port)) {
                closing.add(then == Reach.NOBODY ? port : Message.of("DeclaredRules.limited", port));
            }
        }
        Work closed = closing.isEmpty()
                ? plan
                : plan.withRisk(Message.of("DeclaredRules.closes", Message.join(", ", closing)));
        return opening.isEmpty()
                ? closed
                : closed.withRisk(Message.of("DeclaredRules.opens", String.join(", ", opening)));
    }

    /** The ports of containers that the items do not decide about. */
    List<String> warnings(Facts facts) {
        Ports ports = facts.get(FirewallPorts.ALL);
        Set<String> published = new TreeSet<>(BY_NUMBER);
        published.addAll(ports.published());
        published.addAll(PlannedPorts.in(facts));
        if (published.isEmpty()) {
            return List.of();
        }
        Collection<String> after = after(facts);
        List<String> warnings = new ArrayList<>();
        List<String> open = published.stream()
                .filter(range -> !single(Set.of(range)).stream().allMatch(port -> names(after, port)))
                .toList();
        if (!open.isEmpty()) {
            warnings.add(Messages.text("FirewallDefault.undeclared", String.join(", ", open)));
        }
        if (!ports.bridges().isEmpty() && single(published).stream().anyMatch(port -> isLimited(after, port))) {
            warnings.add(Messages.text("FirewallDefault.otherBridge", String.join(", ", ports.bridges())));
        }
        return warnings;
    }

    /** Whether only the item {@code name} keeps others from a port that a container publishes. */
    static boolean guardsContainer(String name, Facts facts) {
        Ports ports = facts.get(FirewallPorts.ALL);
        Map<String, String> others = new HashMap<>(ports.rules());
        others.remove(name);
        return single(ports.published()).stream()
                .anyMatch(port -> isLimited(ports.rules().values(), port) && !names(others.values(), port));
    }

    /** The lines of all rule files once the items are applied. */
    private Collection<String> after(Facts facts) {
        Map<String, String> files = new HashMap<>(facts.get(FirewallPorts.ALL).rules());
        files.keySet().removeAll(purged(facts).keySet());
        files.putAll(rules);
        return files.values();
    }

    /** Each port of the ranges, in order. */
    private static Set<String> single(Set<String> ranges) {
        Set<String> ports = new TreeSet<>(BY_NUMBER);
        for (String range : ranges) {
            int slash = range.indexOf('/');
            int last = Integer.parseInt(range.substring(range.indexOf('-') + 1, slash));
            for (int port = number(range); port <= last; port++) {
                ports.add(port + range.substring(slash));
            }
        }
        return ports;
    }

    private static boolean isLimited(Collection<String> files, String port) {
        return names(files, port) && reach(files, port) == Reach.SOME;
    }

    private static boolean names(Collection<String> files, String port) {
        return accepting(files, port).anyMatch(rule -> rule.group(2) != null);
    }

    private static Reach reach(Collection<String> files, String port) {
        return accepting(files, port)
                .map(rule -> rule.group(1) == null ? Reach.EVERYONE : Reach.SOME)
                .max(Comparator.naturalOrder())
                .orElse(Reach.NOBODY);
    }

    private static Stream<Matcher> accepting(Collection<String> files, String port) {
        return files.stream()
                .flatMap(String::lines)
                .map(RULE::matcher)
                .filter(Matcher::matches)
                .filter(rule -> rule.group(2) == null || port.endsWith(rule.group(2)) && has(rule.group(3), port));
    }

    private static boolean has(String ranges, String port) {
        return RANGE.matcher(ranges)
                .results()
                .anyMatch(range -> Integer.parseInt(range.group(1)) <= number(port)
                        && number(port) <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }

    private static int number(String port) {
        return Integer.parseInt(port.substring(0, port.indexOf(port.contains("-") ? '-' : '/')));
    }
}
