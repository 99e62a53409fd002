package dev.suil.internal.check.diff;

import dev.suil.internal.plan.StepSummaries;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.template.Unknown;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.LineAccess;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.PortAccess;
import dev.suil.plan.StepInfo.Effect;
import dev.suil.resource.Access;
import dev.suil.resource.Bytes;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The access of an edit that no assumed host can show: that of an item with unknown values, and that of a firewall
 * item, which depends on the whole node. It is the difference between the fields as they were rendered.
 */
record DeclaredAccess(ComparedModule module, String subject, BothRevisions node) {

    private static final String FIREWALL = "firewall default";

    /** Empty if the planner's answer holds. */
    Optional<List<AccessChange>> of(DeclaredResource item) {
        ResourceId id = item.resource().id();
        Resource own = BuiltInResource.innermost(item.resource());
        boolean known = Stream.concat(module.old(subject).stream(), module.now(subject).stream())
                .allMatch(ResourceComparison::isKnown);
        if (id.type().equals("firewall") && !subject.equals(FIREWALL)) {
            return Optional.of(ofPorts(known));
        } else if (known) {
            return Optional.empty();
        } else if (id.type().equals("authorized_key")) {
            return Optional.of(ofKeys(id.name().split(" ", 2)[0]));
        } else if (own instanceof FileResource || own instanceof EditResource) {
            String path = own instanceof EditResource edit ? edit.file().path() : id.name();
            return Optional.of(LineAccess.isIn(path) ? LineAccess.between(path, lines(true), lines(false)) : List.of());
        }
        return Optional.empty();
    }

    /** A line that starts with an unknown part can be anything, also a condition or a loop. */
    private String lines(boolean old) {
        List<DeclaredResource> items = old ? module.old(subject) : module.now(subject);
        if (items.isEmpty() || StepSummaries.isAbsent(items.get(0))) {
            return "";
        }
        String text =
                module.traces().text(subject, "content", old) + module.traces().text(subject, "text", old);
        if (!Unknown.is(text) && items.get(0).fields().get("content") instanceof Bytes known) {
            text = new String(known.toArray(), StandardCharsets.UTF_8);
        }
        return Unknown.lines(text).stream()
                .filter(line -> !Unknown.startsWithOne(line.strip()))
                .map(Unknown::shown)
                .collect(Collectors.joining("\n"));
    }

    /** A new unknown key can be the one that seems to go. */
    private List<AccessChange> ofKeys(String user) {
        List<String> before = keys(true);
        List<String> after = keys(false);
        boolean open = after.stream().anyMatch(key -> Unknown.is(key) && !before.contains(key));
        return AccessChange.between(Access.Way.KEY, user, before, after).stream()
                .map(key -> open && key.effect() == Effect.ENDS ? key.dependingOn(AccessChange.Condition.HOST) : key)
                .map(key -> key.withWhat(DetailSummaries.shortened(Unknown.shown(key.what()))))
                .toList();
    }

    private List<String> keys(boolean old) {
        return (old ? module.old(subject) : module.now(subject)).stream().allMatch(StepSummaries::isAbsent)
                ? List.of()
                : Unknown.items(module.traces().text(subject, "key", old));
    }

    private List<AccessChange> ofPorts(boolean known) {
        Set<Access> before = ports(known, true);
        Set<Access> after = ports(known, false);
        boolean on = node.now.of(FIREWALL, "").stream().anyMatch(one -> !StepSummaries.isAbsent(one.declared()));
        boolean unlimited = Stream.concat(before.stream(), after.stream())
                .allMatch(port -> port.who().isEmpty());
        if (!on && (unlimited || node.now.has(FIREWALL))) {
            return List.of(); // every port is open anyway
        }
        return PortAccess.between(before, after, otherPorts(true), otherPorts(false));
    }

    private Set<Access> otherPorts(boolean old) {
        Set<Access> ports = new HashSet<>();
        (old ? node.old : node.now)
                .all()
                .map(CombinedModules.Item::declared)
                .filter(item -> !item.resource().id().toString().equals(subject))
                .forEach(item -> {
                    if (BuiltInResource.innermost(item.resource()) instanceof FirewallRules built
                            && ResourceComparison.isKnown(item)) {
                        ports.addAll(PortAccess.in(built.rules()));
                    }
                });
        return ports;
    }

    private Set<Access> ports(boolean known, boolean old) {
        Set<Access> ports = new LinkedHashSet<>();
        Function<String, List<String>> items =
                field -> Unknown.items(module.traces().text(subject, field, old));
        for (DeclaredResource item : old ? module.old(subject) : module.now(subject)) {
            if (known && BuiltInResource.innermost(item.resource()) instanceof FirewallRules built) {
                ports.addAll(PortAccess.in(built.rules()));
            } else if (!StepSummaries.isAbsent(item)) {
                String unknownPort = "<" + item.resource().id().name() + ">";
                ports.addAll(PortAccess.of(
                        items.apply("ports").stream()
                                .map(port -> Unknown.is(port) ? unknownPort : port)
                                .toList(),
                        items.apply("protocol"),
                        items.apply("from").stream().map(Unknown::shown).toList()));
            }
        }
        return ports;
    }
}
