package dev.suil.internal.types.access;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.Way;
import dev.suil.internal.template.value.Unknown;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The access of an edit that the planner cannot show without a host: that of an item with unknown values, and that of a
 * firewall item, which depends on the whole node. It is the difference between the fields as they were rendered.
 */
public record FieldAccess(Declared before, Declared after) {

    /**
     * One object in one revision.
     *
     * @param items its declarations, without those that remove it
     * @param known whether all their values are known
     * @param text gives a field as it was rendered, with its {@link Unknown} parts
     * @param node gives the resources of the node whose values are known
     */
    public record Declared(
            List<DeclaredResource> items,
            boolean known,
            Function<String, CharSequence> text,
            Supplier<Stream<Resource>> node) {}

    /** Whether the fields of a declaration decide who can log in or connect, or has which rights. */
    public static boolean decidesAccess(ResourceId id, Map<String, Object> fields) {
        return switch (id.type()) {
            case "user", "group", "authorized_key", "firewall", "postgresql_user", "mariadb_user" -> true;
            default ->
                Stream.of(id.name(), String.valueOf(fields.get(id.type())))
                        .anyMatch(path -> LineAccess.isIn(path) || AccessFiles.limits(path, ""));
        };
    }

    /** Empty if the planner's answer holds. */
    public Optional<List<AccessChange>> of(Resource resource) {
        ResourceId id = resource.id();
        Resource own = BuiltInResource.innermost(resource);
        boolean known = before.known() && after.known();
        if (id.type().equals("firewall") && !id.name().equals("default")) {
            return Optional.of(ofPorts(id, known));
        } else if (known) {
            return Optional.empty();
        } else if (id.type().equals("authorized_key")) {
            return Optional.of(ofKeys(id.name().split(" ", 2)[0]));
        } else if (own instanceof FileResource || own instanceof EditResource) {
            String path = own instanceof EditResource edit ? edit.file().path() : id.name();
            return Optional.of(
                    LineAccess.isIn(path) ? LineAccess.between(path, lines(before), lines(after)) : List.of());
        }
        return Optional.empty();
    }

    /** A line that starts with an unknown part can be anything, also a condition or a loop. */
    private static String lines(Declared side) {
        if (side.items().isEmpty()) {
            return "";
        }
        CharSequence text = Unknown.join(
                "", List.of(side.text().apply("content"), side.text().apply("text")));
        if (!(text instanceof Unknown) && side.items().get(0).fields().get("content") instanceof Bytes known) {
            text = new String(known.toArray(), StandardCharsets.UTF_8);
        }
        return Unknown.lines(text).stream()
                .filter(line -> !(line instanceof Unknown unknown
                        && unknown.knownStart().isBlank()))
                .collect(Collectors.joining("\n"));
    }

    /** A new unknown key can be the one that seems to go. */
    private List<AccessChange> ofKeys(String user) {
        List<CharSequence> old = values(before, "key");
        List<CharSequence> now = values(after, "key");
        boolean open = now.stream().anyMatch(key -> key instanceof Unknown && !old.contains(key));
        return AccessChange.between(Way.KEY, user, shown(old), shown(now)).stream()
                .map(key -> open && key.effect() == AccessChange.Effect.ENDS
                        ? key.dependingOn(AccessChange.Condition.HOST)
                        : key)
                .map(key -> key.withWhat(shortened(key.what())))
                .toList();
    }

    /** Only the options and the end of an SSH key. */
    public static String shortened(String value) {
        return SshKey.find(value).map(SshKey::withOptions).orElse(value);
    }

    private static List<CharSequence> values(Declared side, String field) {
        return side.items().isEmpty()
                ? List.of()
                : Unknown.split(side.text().apply(field), ",").stream()
                        .filter(item -> !item.isEmpty())
                        .toList();
    }

    private static List<String> shown(List<CharSequence> values) {
        return values.stream().map(CharSequence::toString).toList();
    }

    private List<AccessChange> ofPorts(ResourceId id, boolean known) {
        Set<Access> old = ports(before, id, known);
        Set<Access> now = ports(after, id, known);
        // A policy that leaves the data stays on the host.
        List<Resource> firewalls = Stream.of(after, before)
                .map(side -> side.node()
                        .get()
                        .filter(one -> BuiltInResource.innermost(one).id().equals(new ResourceId(id.type(), "default")))
                        .toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        boolean unlimited = Stream.concat(old.stream(), now.stream())
                .allMatch(port -> port.who().isEmpty());
        if (firewalls.isEmpty() ? unlimited : firewalls.stream().allMatch(BuiltInResource::clears)) {
            return List.of(); // every port is open anyway
        }
        return PortAccess.between(old, now, otherPorts(before, id), otherPorts(after, id));
    }

    private static Set<Access> otherPorts(Declared side, ResourceId id) {
        return side.node()
                .get()
                .flatMap(one -> BuiltInResource.innermost(one) instanceof FirewallRules built
                                && !built.id().equals(id)
                        ? PortAccess.in(built.rules()).stream()
                        : Stream.empty())
                .collect(Collectors.toSet());
    }

    private static Set<Access> ports(Declared side, ResourceId id, boolean known) {
        Set<Access> ports = new LinkedHashSet<>();
        for (DeclaredResource item : side.items()) {
            if (known && BuiltInResource.innermost(item.resource()) instanceof FirewallRules built) {
                ports.addAll(PortAccess.in(built.rules()));
            } else {
                ports.addAll(PortAccess.of(
                        values(side, "ports").stream()
                                .map(port -> port instanceof Unknown ? "<" + id.name() + ">" : port.toString())
                                .toList(),
                        shown(values(side, "protocol")),
                        shown(values(side, "from"))));
            }
        }
        return ports;
    }
}
