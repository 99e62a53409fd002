package dev.suil.internal.types.base;

import dev.suil.OsFacts;
import dev.suil.internal.text.Messages;
import dev.suil.resource.NodeContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
        facts.put("virtualisation", Messages.text("HostFacts.virtualization"));
        facts.put("init", Messages.text("HostFacts.init"));
        facts.put("mounts", Messages.text("HostFacts.mounts"));
        return facts;
    }

    /**
     * Returns {@code known}, or example values if nothing is known yet. Templates can then be checked without the host:
     * an error with these values is an error on every host.
     */
    public static Map<String, Object> orStandIn(String node, OsFacts os, Map<String, Object> known) {
        return known.isEmpty()
                ? Map.of(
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
                        List.of("/"))
                : known;
    }

    /** The init system of a node: from the host's data if it is known, otherwise the default of the OS family. */
    public static String init(NodeContext node) {
        return node.host().get("init") instanceof String known ? known : init(node.os());
    }

    private static String init(OsFacts os) {
        return INITS.getOrDefault(os.family(), "systemd");
    }
}
