package dev.suil.internal.types.facts;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.internal.support.data.UnreadHost;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.KnownKeys;
import dev.suil.resource.NodeContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Host facts other than the OS. Templates access them as {@code host}. */
public final class HostFacts {

    /** The init system of OS families that do not use systemd. */
    private static final Map<String, String> INITS =
            Map.of("alpine", "openrc", "gentoo", "openrc", "slackware", "sysvinit", "openwrt", "procd");

    private HostFacts() {}

    /** A description of each value, by its name. */
    public static Map<String, String> described() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("hostname", Messages.text("HostFacts.hostname"));
        facts.put("kernel", Messages.text("HostFacts.kernel"));
        facts.put("cpus", Messages.text("HostFacts.cpus"));
        facts.put("memory", Messages.text("HostFacts.memory"));
        facts.put("addresses", Messages.text("HostFacts.addresses"));
        facts.put("fqdn", Messages.text("HostFacts.fqdn"));
        facts.put("ipv4", Messages.text("HostFacts.ipv4"));
        facts.put("ipv6", Messages.text("HostFacts.ipv6"));
        facts.put("virtualisation", Messages.text("HostFacts.virtualization"));
        facts.put("init", Messages.text("HostFacts.init"));
        facts.put("mounts", Messages.text("HostFacts.mounts"));
        return facts;
    }

    /** The context of a node that was not contacted, with example values if nothing is {@code known}. */
    public static NodeContext context(Node node, OsFacts os, Map<String, Object> known) {
        return new NodeContext(node.name(), node.role(), os, orStandIn(node.name(), os, known)).labelled(node.labels());
    }

    /** Returns {@code known}, or example values if nothing is known yet, as for module tests and {@code render}. */
    public static Map<String, Object> orStandIn(String node, OsFacts os, Map<String, Object> known) {
        if (known.containsKey("ipv4")) {
            return known;
        }
        Map<String, Object> host = new LinkedHashMap<>(known.isEmpty() ? standIn(node, os) : known);
        host.putIfAbsent("fqdn", node);
        host.put("ipv4", Map.of("address", "192.0.2.1", "interface", "eth0", "gateway", "192.0.2.254", "prefix", "24"));
        host.putIfAbsent(
                "ipv6", Map.of("address", "2001:db8::1", "interface", "eth0", "gateway", "fe80::1", "prefix", "64"));
        return host;
    }

    /** The variable {@code host}. The facts of the network have names, but no loop or {@code to_json} lists them. */
    public static Map<String, @Nullable Object> forTemplates(Map<String, Object> host) {
        Map<String, @Nullable Object> listed = new LinkedHashMap<>(host);
        listed.keySet().removeAll(List.of("fqdn", "ipv4", "ipv6"));
        return KnownKeys.in(Collections.unmodifiableMap(listed), new LinkedHashMap<>(host));
    }

    private static Map<String, Object> standIn(String node, OsFacts os) {
        return Map.of(
                "hostname",
                node,
                "kernel",
                "0",
                "cpus",
                1L,
                "memory",
                1024L,
                "addresses",
                List.of("192.0.2.1"),
                "virtualisation",
                "none",
                "init",
                init(os),
                "mounts",
                List.of("/"));
    }

    /** The init system of a node: from the host's data if it is known, otherwise the default of the OS family. */
    public static String init(NodeContext node) {
        Object init = node.host() instanceof UnreadHost unread
                ? unread.savedInit()
                : node.host().get("init");
        return init instanceof String known ? known : init(node.os());
    }

    private static String init(OsFacts os) {
        return INITS.getOrDefault(os.family(), "systemd");
    }
}
