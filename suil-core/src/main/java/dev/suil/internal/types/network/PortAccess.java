package dev.suil.internal.types.network;

import dev.suil.internal.step.AccessChange;
import dev.suil.plan.StepInfo.Effect;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which ports open and close when the rules of the firewall change. */
public final class PortAccess {

    private PortAccess() {}

    /**
     * @param open the rules of other items, whose ports are open already
     * @param staying the rules of other items, whose ports stay open
     */
    public static List<AccessChange> between(
            String before, String after, Collection<String> open, Collection<String> staying) {
        Set<Access> begins = in(List.of(after));
        begins.removeAll(in(List.of(before)));
        begins.removeAll(in(open));
        Set<Access> ends = in(List.of(before));
        ends.removeAll(in(List.of(after)));
        ends.removeAll(in(staying));
        return Stream.concat(
                        begins.stream().map(port -> AccessChange.of(Effect.BEGINS, port)),
                        ends.stream().map(port -> AccessChange.of(Effect.ENDS, port)))
                .toList();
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
