package dev.suil.internal.types.network;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which ports open and close when the rules of the firewall change. */
public final class PortAccess {

    private static final Pattern RANGE = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?(/udp|)");

    private PortAccess() {}

    /**
     * @param open the rules of other items, whose ports are open already
     * @param staying the rules of other items, whose ports stay open
     */
    public static List<AccessChange> between(
            String before, String after, Collection<String> open, Collection<String> staying) {
        return between(in(List.of(before)), in(List.of(after)), in(open), in(staying));
    }

    /** A port that other items keep open for a sender neither opens nor closes for it. */
    public static List<AccessChange> between(
            Set<Access> before, Set<Access> after, Set<Access> open, Set<Access> staying) {
        Stream<AccessChange> begins = after.stream()
                .filter(port -> !before.contains(port) && !open.contains(port))
                .filter(port -> !covers(open, port) || !covers(staying, port))
                .map(port -> AccessChange.of(Effect.BEGINS, port));
        Stream<AccessChange> ends = before.stream()
                .filter(port -> !after.contains(port) && !covers(staying, port))
                .map(port -> AccessChange.of(Effect.ENDS, port));
        return Stream.concat(begins, ends).toList();
    }

    private static boolean covers(Set<Access> rules, Access port) {
        return rules.stream()
                .anyMatch(rule ->
                        (rule.who().isEmpty() || rule.who().equals(port.who())) && includes(rule.what(), port.what()));
    }

    /** Each is a port, a range, unknown, or empty for all ports. */
    private static boolean includes(String ports, String part) {
        Matcher all = RANGE.matcher(ports);
        Matcher some = RANGE.matcher(part);
        if (!all.matches() || !some.matches()) {
            return ports.isEmpty() || ports.equals(part);
        }
        return all.group(3).equals(some.group(3))
                && Integer.parseInt(all.group(1)) <= Integer.parseInt(some.group(1))
                && last(some) <= last(all);
    }

    private static int last(Matcher range) {
        return Integer.parseInt(Objects.requireNonNullElse(range.group(2), range.group(1)));
    }

    public static Set<Access> in(@Nullable Bytes rules) {
        return in(List.of(rules == null ? "" : new String(rules.toArray(), StandardCharsets.UTF_8)));
    }

    /** The host itself may always use a port. */
    private static Set<Access> in(Collection<String> files) {
        Set<Access> ports = new LinkedHashSet<>();
        for (String line : files.stream().flatMap(String::lines).toList()) {
            Matcher rule = DeclaredRules.RULE.matcher(line);
            String sender = rule.matches() ? Objects.toString(rule.group(1), "") : "::1";
            if (!sender.equals("127.0.0.1") && !sender.equals("::1")) {
                for (String port : Objects.toString(rule.group(3), "").split(", ", -1)) {
                    ports.add(Access.port("udp".equals(rule.group(2)) ? port + "/udp" : port, sender));
                }
            }
        }
        return ports;
    }

    /** The access of an item whose ports or senders only a host knows. Each list is empty for its default. */
    public static List<Access> of(List<String> ports, List<String> protocols, List<String> senders) {
        List<Access> all = new ArrayList<>();
        for (String sender : senders.isEmpty() ? List.of("") : senders) {
            for (String protocol : protocols.isEmpty() ? List.of("tcp") : protocols) {
                for (String port : ports.isEmpty() ? List.of("") : ports) {
                    all.add(Access.port(protocol.equals("udp") && !port.isEmpty() ? port + "/udp" : port, sender));
                }
            }
        }
        all.removeIf(one -> one.who().equals("127.0.0.1") || one.who().equals("::1"));
        return all;
    }
}
