package dev.suil.internal.types.network;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The ports on which programs wait for other hosts, and the rule files that decide who reaches them. */
public final class FirewallPorts extends BuiltInSource<String, FirewallPorts.Ports> {

    /** The only fact that this source provides. */
    static final Fact<String, Ports> ALL = new Fact<>(new FirewallPorts(), "all");

    private FirewallPorts() {
        super("ports");
    }

    /**
     * @param listening such as {@code 8080/tcp}
     * @param rules the lines of each rule file, by the name of its item
     * @param published the ports of containers that other hosts can reach, such as {@code 8000-8010/udp}
     * @param bridges the bridges with containers whose names the forwarding rules do not know
     */
    public record Ports(Set<String> listening, Map<String, String> rules, Set<String> published, Set<String> bridges) {

        public static final Ports NONE = new Ports(Set.of(), Map.of());

        /** A host without containers. */
        public Ports(Set<String> listening, Map<String, String> rules) {
            this(listening, rules, Set.of(), Set.of());
        }

        Ports with(Map<String, String> otherRules) {
            return new Ports(listening, otherRules, published, bridges);
        }
    }

    @Override
    public String script(List<String> keys) {
        return "folder=" + FirewallDefault.FOLDER + "\n" + Bundled.script(FirewallPorts.class, "firewall-ports.sh");
    }

    @Override
    public Map<String, Ports> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Set<String> listening = new TreeSet<>();
        Map<String, String> rules = new TreeMap<>();
        Set<String> published = new TreeSet<>();
        Set<String> bridges = new TreeSet<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            String[] part = line.split("/", 3);
            if (line.matches("[0-9]{1,5}/(tcp|udp)")) {
                listening.add(line);
            } else if (part.length == 3 && part[0].equals("rule")) {
                rules.merge(part[1], part[2] + "\n", String::concat);
            } else if (line.matches("published/[0-9]{1,5}(-[0-9]{1,5})?/(tcp|udp)")) {
                published.add(part[1] + "/" + part[2]);
            } else if (part.length == 2 && part[0].equals("bridge")) {
                bridges.add(part[1]);
            } else {
                throw answer.wrong();
            }
        }
        answer.end();
        return Map.of("all", new Ports(listening, rules, published, bridges));
    }

    @Override
    public Object shown(Ports ports) {
        return List.copyOf(ports.listening());
    }
}
