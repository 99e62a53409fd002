package dev.suil.internal.template.reads;

import dev.suil.internal.template.python.Python;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Unknown;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ansible's common variables and facts, derived from {@code node}, {@code os} and {@code host}. */
public final class AnsibleVariables {

    private static final String PREFIX = "ansible_";
    private static final String FACTS = "ansible_facts";

    private static final Set<String> OF_ROUTE =
            Set.of("address", "interface", "gateway", "prefix", "netmask", "network");

    /** Ansible's own variables without the prefix. */
    private static final Set<String> OTHERS = Set.of(
            "groups",
            "hostvars",
            "play_hosts",
            "inventory_dir",
            "inventory_file",
            "playbook_dir",
            "role_name",
            "role_names",
            "role_path",
            "template_host",
            "template_path",
            "template_fullpath",
            "template_destpath",
            "template_run_date",
            "template_uid");

    /** Ansible's spelling of the families and distributions that it does not just capitalise. */
    private static final Map<String, String> SPELLINGS = Map.ofEntries(
            Map.entry("redhat", "RedHat"),
            Map.entry("rhel", "RedHat"),
            Map.entry("centos", "CentOS"),
            Map.entry("almalinux", "AlmaLinux"),
            Map.entry("ol", "OracleLinux"),
            Map.entry("amzn", "Amazon"),
            Map.entry("arch", "Archlinux"),
            Map.entry("sles", "SLES"),
            Map.entry("raspbian", "Debian"),
            Map.entry("linuxmint", "Linux Mint"),
            Map.entry("opensuse-leap", "openSUSE Leap"),
            Map.entry("opensuse-tumbleweed", "openSUSE Tumbleweed"));

    private static final Map<String, String> PACKAGE_MANAGERS =
            Map.of("debian", "apt", "redhat", "dnf", "suse", "zypper", "alpine", "apk", "arch", "pacman");

    /** A value at {@code variable.key}, or the whole variable for an empty key, and how Ansible writes it. */
    private record Source(String variable, String key, Function<Object, @Nullable Object> form) {

        Source(String variable, String key) {
            this(variable, key, value -> value);
        }
    }

    private static final Map<String, Source> ALL = new TreeMap<>(Map.ofEntries(
            Map.entry("ansible_managed", new Source("node", "name", name -> "Ansible managed")),
            Map.entry("inventory_hostname", new Source("node", "name")),
            Map.entry(
                    "inventory_hostname_short",
                    new Source("node", "name", name -> name.toString().matches("[\\d.]+") ? name : firstPart(name))),
            Map.entry("group_names", new Source("node", "", AnsibleVariables::groups)),
            Map.entry("ansible_hostname", new Source("host", "hostname", AnsibleVariables::firstPart)),
            Map.entry("ansible_nodename", new Source("host", "hostname")),
            Map.entry("ansible_fqdn", new Source("host", "fqdn")),
            Map.entry(
                    "ansible_domain",
                    new Source("host", "fqdn", name -> name.toString().replaceFirst("^[^.]*\\.?", ""))),
            Map.entry("ansible_default_ipv4", new Source("host", "ipv4", AnsibleVariables::route)),
            Map.entry("ansible_default_ipv6", new Source("host", "ipv6", AnsibleVariables::route)),
            Map.entry("ansible_kernel", new Source("host", "kernel")),
            Map.entry("ansible_processor_vcpus", new Source("host", "cpus")),
            Map.entry("ansible_processor_nproc", new Source("host", "cpus")),
            Map.entry("ansible_memtotal_mb", new Source("host", "memory")),
            Map.entry("ansible_service_mgr", new Source("host", "init")),
            Map.entry("ansible_all_ipv4_addresses", new Source("host", "addresses", all -> addresses(all, false))),
            Map.entry("ansible_all_ipv6_addresses", new Source("host", "addresses", all -> addresses(all, true))),
            Map.entry("ansible_system", new Source("os", "family", family -> "Linux")),
            Map.entry("ansible_os_family", new Source("os", "family", AnsibleVariables::spelled)),
            Map.entry("ansible_pkg_mgr", new Source("os", "family", family -> PACKAGE_MANAGERS.get(family.toString()))),
            Map.entry("ansible_distribution", new Source("os", "distribution", AnsibleVariables::spelled)),
            Map.entry("ansible_distribution_version", new Source("os", "release")),
            Map.entry("ansible_distribution_major_version", new Source("os", "release", AnsibleVariables::firstPart)),
            Map.entry("ansible_distribution_release", new Source("os", "codename")),
            Map.entry("ansible_architecture", new Source("os", "arch")),
            Map.entry("ansible_machine", new Source("os", "arch"))));

    private AnsibleVariables() {}

    public static Set<String> names() {
        return ALL.keySet();
    }

    /** Whether the variable has more of the host than its OS. */
    public static boolean readsHost(String name) {
        Source source = ALL.get(name);
        return source == null ? name.equals(FACTS) : source.variable().equals("host");
    }

    public static boolean has(String name) {
        return ALL.containsKey(name) || name.equals(FACTS);
    }

    /**
     * The path of an Ansible name that suil does not supply, such as {@code groups} or {@code ansible_default_ipv4.mtu}.
     *
     * @param path the keys, starting with the variable
     */
    public static Optional<String> unsupplied(List<String> path) {
        String name = path.get(0);
        String part = path.size() > 1 && !path.get(1).equals(PathUse.ANY) ? path.get(1) : null;
        if (name.equals(FACTS) && part != null) {
            return unsupplied(
                    Stream.concat(Stream.of(PREFIX + part), path.stream().skip(2))
                            .toList());
        } else if (name.startsWith("ansible_default_ipv") && has(name)) {
            return Optional.ofNullable(part)
                    .filter(key -> !OF_ROUTE.contains(key))
                    .map(key -> name + "." + key);
        }
        return Optional.of(name).filter(one -> !has(one) && (one.startsWith(PREFIX) || OTHERS.contains(one)));
    }

    private static Map<String, Object> route(Object read) {
        Map<String, Object> route = new TreeMap<>();
        ((Map<?, ?>) read).forEach((key, value) -> route.put(String.valueOf(key), String.valueOf(value)));
        String address = String.valueOf(route.get("address"));
        if (route.get("prefix") instanceof String prefix
                && prefix.matches("[12]?\\d|3[0-2]")
                && address.matches("\\d{1,3}(\\.\\d{1,3}){3}")) {
            long mask = 0xFFFFFFFF00000000L >>> Integer.parseInt(prefix);
            long bits = Stream.of(address.split("\\.", -1))
                    .mapToLong(Long::parseLong)
                    .reduce(0, (high, low) -> high << 8 | low);
            route.put("netmask", dotted(mask));
            route.put("network", dotted(bits & mask));
        }
        return route;
    }

    private static String dotted(long bits) {
        return (bits >> 24 & 255) + "." + (bits >> 16 & 255) + "." + (bits >> 8 & 255) + "." + (bits & 255);
    }

    /** The value of {@code name}; null if suil does not know it. */
    public static @Nullable Object value(String name, Function<String, @Nullable Object> variables) {
        if (name.equals(FACTS)) {
            Map<String, Object> facts = new LinkedHashMap<>();
            for (String fact : ALL.keySet()) {
                Object value = value(fact, variables);
                if (value != null && fact.startsWith(PREFIX) && !fact.equals("ansible_managed")) {
                    facts.put(fact.substring(PREFIX.length()), value);
                }
            }
            return facts;
        }
        Source source = ALL.get(name);
        Object value = source == null ? null : variables.apply(source.variable());
        value = source == null || source.key().isEmpty() ? value : Python.item(value, source.key(), null);
        if (value instanceof Unknown) {
            return Unknown.of(name);
        }
        return source == null || value == null
                ? null
                : source.form().apply(Objects.requireNonNull(MarkedText.unmarked(value)));
    }

    /** The role and the values of all labels, which is where the import puts Ansible's groups. */
    private static List<String> groups(Object node) {
        Set<String> groups = new TreeSet<>(Set.of(Python.str(Python.item(node, "role", ""))));
        if (Python.item(node, "labels", null) instanceof Map<?, ?> labels) {
            labels.values()
                    .forEach(value -> (value instanceof List<?> all ? all : List.of(value))
                            .forEach(one -> groups.add(Python.str(one))));
        }
        return List.copyOf(groups);
    }

    private static String firstPart(Object dotted) {
        return dotted.toString().split("\\.", 2)[0];
    }

    private static String spelled(Object value) {
        String name = value.toString();
        return name.isEmpty()
                ? name
                : SPELLINGS.getOrDefault(name, Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }

    private static List<?> addresses(Object all, boolean six) {
        return Python.list(all).stream()
                .filter(address -> Python.str(address).contains(":") == six)
                .toList();
    }

    /** The {@link RecordedReads} behind a path that starts with one of these variables. */
    public static List<String> sources(List<String> keys) {
        boolean facts = keys.get(0).equals(FACTS);
        if (facts && keys.size() == 1) {
            return List.of("host/", "os/");
        }
        String name = facts ? PREFIX + keys.get(1) : keys.get(0);
        Source source = name.equals("ansible_managed") ? null : ALL.get(name);
        return source == null
                ? List.of()
                : List.of(source.variable() + "/" + (source.key().isEmpty() ? "" : source.key() + "/"));
    }
}
