package dev.suil.internal.resolve;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.Expansion;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.workspace.ReadyModules;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a node names in {@code ssh_proxy_jump}. The ready module {@code sshd} forbids forwarding by default,
 * which would cut off the nodes behind them. The result depends on no run, so that every run gives a host the same
 * setting. Thread-safe.
 */
public final class JumpHosts {

    private static final String FORWARDING = "AllowTcpForwarding";
    private static final KeyPath JUMP = KeyPath.of("deployment", "ssh_proxy_jump");
    private static final Pattern HOP = Pattern.compile("(?:ssh://)?(?:(.*)@)?(?:\\[(.*)]|([^:/]*))(?::(\\d{1,5}))?/?");

    private final WorkspaceData data;

    /** A use of each jump host, by the name of its node. */
    private final Lazy<Map<String, Forward>> named = new Lazy<>(this::find);

    /**
     * A connection that a jump host must forward.
     *
     * @param place that of the {@code ssh_proxy_jump}
     * @param user the login at the jump host; null if the route leaves that to the ssh configuration
     */
    public record Forward(Origin place, @Nullable String user, String host, int port) {}

    JumpHosts(WorkspaceData data) {
        this.data = data;
    }

    /** Empty unless {@code node} is a jump host. */
    public Optional<Forward> through(String node) {
        return Optional.ofNullable(named.get().get(node));
    }

    /** Returns the configuration of {@code module} on {@code node}, with forwarding if only the default forbids it. */
    Value forwarding(String node, String module, Value configuration) {
        if (!module.equals("sshd")
                || !(configuration instanceof Mapping sshd)
                || !(sshd.entries().get("settings") instanceof Mapping settings)
                || !isLeftToDefault(settings, sshd)) {
            return configuration;
        }
        return through(node)
                .map(use -> new Scalar(Scalar.Type.TEXT, "yes", use.place(), true))
                .<Value>map(yes -> with(sshd, "settings", with(settings, FORWARDING, yes)))
                .orElse(configuration);
    }

    /** A {@code Match} block that allows forwarding says who may use the jump host. */
    private static boolean isLeftToDefault(Mapping settings, Mapping sshd) {
        Entries<? extends Written> blocks =
                Contents.entriesOrNone(sshd.entries().get("match"));
        return settings.entries().has(FORWARDING)
                && forwardingIn(settings)
                        .allMatch(value -> value.origin().file().startsWith(ReadyModules.PLACE))
                && blocks.keys().stream()
                        .flatMap(criteria -> Stream.ofNullable(blocks.get(criteria)))
                        .flatMap(JumpHosts::forwardingIn)
                        .allMatch(value -> value.toString().matches("(?i)no|false"));
    }

    private static Stream<Written> forwardingIn(Written settings) {
        return Contents.entriesOrNone(settings).keys().stream()
                .filter(FORWARDING::equalsIgnoreCase)
                .flatMap(key -> Stream.ofNullable(Contents.child(settings, key)));
    }

    private static Mapping with(Mapping mapping, String key, Value value) {
        return Contents.changed(mapping.entries(), mapping.origin(), (name, old) -> name.equals(key) ? value : old);
    }

    private Map<String, Forward> find() {
        if (!isInAnyLayer()) {
            return Map.of();
        }
        List<LoadedNode> nodes = data.nodeNames().stream()
                .filter(Names::isNode)
                .map(name -> data.load(name, Map.of()))
                .toList();
        Lookups lookups = Lookups.ofWorkspace(() -> nodes, data.osLayers()::have);
        Map<String, Forward> hops = new HashMap<>();
        for (LoadedNode node : nodes) {
            setting(node, "ssh_proxy_jump", lookups).ifPresent(route -> addHops(route, address(node, lookups), hops));
        }
        Map<String, Forward> found = new HashMap<>();
        for (LoadedNode node : nodes) {
            Stream.of(node.name(), address(node, lookups).toString())
                    .flatMap(name -> Stream.ofNullable(hops.get(name.toLowerCase(Locale.ROOT))))
                    .findFirst()
                    .ifPresent(use -> found.put(node.name(), use));
        }
        return found;
    }

    /** Saves merging the data of all nodes in a workspace without jump hosts. */
    private boolean isInAnyLayer() {
        return Stream.of(
                        Stream.of(data.common().layer()),
                        data.layers().all().stream().map(OwnFile::layer),
                        data.modules().names().stream().flatMap(data.layers()::defaults))
                .flatMap(layers -> layers)
                .anyMatch(layer -> Contents.has(layer.data(), JUMP));
    }

    /** Adds each hop without and with its port. Nodes can share an address, so that counts only with the port. */
    private static void addHops(Scalar route, Address node, Map<String, Forward> hops) {
        String[] texts = route.text().split(",", -1);
        Address next = node;
        for (int index = texts.length - 1; index >= 0; index--) {
            Matcher hop = HOP.matcher(texts[index].strip());
            if (hop.matches()) {
                Forward use = new Forward(route.origin(), hop.group(1), next.host(), next.port());
                next = Address.of(hop.group(hop.group(2) == null ? 3 : 2), hop.group(4));
                hops.putIfAbsent(next.host(), use);
                hops.putIfAbsent(next.toString(), use);
            }
        }
    }

    private static Address address(LoadedNode node, Lookups lookups) {
        return Address.of(
                setting(node, "ssh_host", lookups).map(Scalar::text).orElse(node.name()),
                setting(node, "ssh_port", lookups).map(Scalar::text).orElse(null));
    }

    private record Address(String host, int port) {
        static Address of(String host, @Nullable String port) {
            return new Address(
                    host.toLowerCase(Locale.ROOT),
                    port != null && port.matches("\\d{1,5}") ? Integer.parseInt(port) : 22);
        }

        @Override
        public String toString() {
            return host + " " + port;
        }
    }

    /** A run of {@code node} reports its problems. */
    private static Optional<Scalar> setting(LoadedNode node, String key, Lookups lookups) {
        Written written = Contents.child(node.data().get("deployment"), key);
        return written != null
                        && new Expansion(lookups, node.name(), new Problems())
                                        .expand(written, KeyPath.of("deployment", key))
                                instanceof Scalar value
                        && !value.isNull()
                ? Optional.of(value)
                : Optional.empty();
    }
}
