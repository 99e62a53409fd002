package dev.suil.internal.types.network;

import dev.suil.internal.resolve.lookup.IpLiteral;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.resource.Bytes;
import dev.suil.resource.Description;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

@Description("Packets that the host accepts. The value is a name of your choice. The item `default` switches the"
        + " firewall on: it decides what happens to all packets that no other item accepts.")
record FirewallType(
        String name,

        @Description("One or more ports, or ranges such as `8000-8100`. Default: all packets from the addresses in"
                + " `from`.")
        Optional<List<String>> ports,

        @Description("`tcp`, `udp` or both. Default: `tcp`.")
        Optional<List<String>> protocol,

        @Description("The addresses and networks that may use the ports. Default: everyone.")
        Optional<List<String>> from,

        @Description("Only for the item `default`, and required there: `drop` ignores all other packets, `reject` also"
                + " informs the sender.")
        Optional<String> policy,

        @Description("Remove the item. Without `default`, the host accepts all packets. Default: no.")
        boolean absent)
        implements ResourceType {

    private static final String DEFAULT = "default";
    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");

    FirewallType {
        boolean accepts = ports.isPresent() || protocol.isPresent() || from.isPresent();
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]*")) {
            throw new BadResource(Messages.text("FirewallType.invalidName", name));
        } else if (name.equals(DEFAULT) && accepts) {
            throw new BadResource(Messages.text("FirewallType.onlyPolicy"));
        } else if (name.equals(DEFAULT) && !absent && !policy.orElse("").matches("drop|reject")) {
            throw new BadResource(Messages.text("FirewallType.missingPolicy"));
        } else if (!name.equals(DEFAULT) && policy.isPresent()) {
            throw new BadResource(Messages.text("FirewallType.misplacedPolicy"));
        } else if (!name.equals(DEFAULT) && !absent && ports.isEmpty() && from.isEmpty()) {
            throw new BadResource(Messages.text("FirewallType.emptyRule"));
        } else if (ports.isEmpty() && protocol.isPresent()) {
            throw new BadResource(Messages.text("FirewallType.protocolNeedsPorts"));
        }
    }

    @Override
    public List<Resource> resources(NodeContext node, ModuleFiles files) {
        if (!name.equals(DEFAULT)) {
            return List.of(new FirewallRules(name, absent ? null : Bytes.of(rules()), from.isPresent(), false));
        } else if (!absent && !HostFacts.init(node).equals("systemd")) {
            throw new BadResource(Messages.text("FirewallType.needsSystemd"));
        }
        return List.of(new FirewallDefault(absent ? null : policy.orElseThrow()));
    }

    /** One rule per source and protocol, so that changes to the list of sources show up line by line. */
    private String rules() {
        StringBuilder rules = new StringBuilder();
        for (String source : from.map(
                        all -> all.stream().distinct().map(FirewallType::source).toList())
                .orElse(List.of(""))) {
            if (ports.isEmpty()) {
                rules.append(source).append("accept\n");
            }
            for (String one : ports.isEmpty() ? List.<String>of() : protocol.orElse(List.of("tcp"))) {
                if (!one.matches("tcp|udp")) {
                    throw new BadResource(Messages.text("FirewallType.invalidProtocol", one));
                }
                rules.append(source)
                        .append(one)
                        .append(" dport { ")
                        .append(ports(ports.orElseThrow()))
                        .append(" } accept\n");
            }
        }
        return rules.toString();
    }

    private static String source(String text) {
        boolean six = text.contains(":");
        boolean valid = IpLiteral.is(text, six ? Ip.V6 : Ip.V4) && !text.contains("%");
        if (!valid) {
            throw new BadResource(Messages.text("FirewallType.invalidAddress", text));
        }
        return (six ? "ip6" : "ip") + " saddr " + text + " ";
    }

    /** The ports, sorted and merged because nftables rejects overlaps. For example, {@code 80, 8000-8100}. */
    private static String ports(List<String> given) {
        BitSet open = new BitSet();
        for (String text : given) {
            Matcher ports = PORTS.matcher(text);
            int first = ports.matches() ? Integer.parseInt(ports.group(1)) : 0;
            int last = first > 0 && ports.group(2) != null ? Integer.parseInt(ports.group(2)) : first;
            if (first < 1 || last < first || last > 0xFFFF) {
                throw new BadResource(Messages.text("FirewallType.invalidPorts", text));
            }
            open.set(first, last + 1);
        }
        StringJoiner ports = new StringJoiner(", ");
        for (int first = open.nextSetBit(0); first >= 0; ) {
            int end = open.nextClearBit(first);
            ports.add(end - first == 1 ? "" + first : first + "-" + (end - 1));
            first = open.nextSetBit(end);
        }
        return ports.toString();
    }
}
