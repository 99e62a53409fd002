package dev.suil.internal.importing.ansible;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.importing.ansible.Inventory.Group;
import dev.suil.internal.importing.ansible.Inventory.Host;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Maps inventory groups to roles and labels. A host can be in many groups, but has one role. So groups are sorted into
 * kinds, with no host in two groups of the same kind. The groups of one kind become roles. Each other kind becomes a
 * label, with its groups as values.
 *
 * <p>The first choice for roles is groups that plays target, then the innermost groups, then those listed first in the
 * inventory.
 */
final class RolesAndLabels {

    /** The kind whose groups become roles. */
    static final String ROLE = "role";

    private static final String ENVIRONMENT = "env";
    private static final Set<String> ENVIRONMENTS = Set.of(
            "prod",
            "production",
            "live",
            "preprod",
            "staging",
            "stage",
            "test",
            "testing",
            "qa",
            "uat",
            "dev",
            "devel",
            "development",
            "sandbox");

    private final Map<Group, Set<Host>> members = new LinkedHashMap<>();
    private final Map<String, List<Group>> kinds = new LinkedHashMap<>();
    /** The kinds that suil fills itself. The others have only the groups that the user named. */
    private final Set<String> open = new LinkedHashSet<>(Set.of(ROLE));

    /**
     * @param played the names of groups that plays target
     * @param wanted the names of groups that the user chose, by kind
     * @throws SuilException if {@code wanted} has a group that does not exist, or two that share a host
     */
    RolesAndLabels(Inventory inventory, Set<String> played, Map<String, List<String>> wanted) {
        for (Host host : inventory.hosts()) {
            Inventory.groupsOf(host)
                    .forEach(group -> members.computeIfAbsent(group, key -> new LinkedHashSet<>())
                            .add(host));
        }
        List<Group> left = new ArrayList<>(
                inventory.groups().stream().filter(members::containsKey).toList());
        kinds.put(ROLE, new ArrayList<>());
        wanted.forEach((kind, names) -> names.forEach(name -> left.remove(want(kind, name, left))));
        for (Group group : List.copyOf(left)) {
            if (ENVIRONMENTS.contains(group.name()) && !wanted.containsKey(ENVIRONMENT) && fits(ENVIRONMENT, group)) {
                add(ENVIRONMENT, group);
                left.remove(group);
            }
        }
        left.sort(Comparator.comparing((Group group) -> !played.contains(group.name()))
                .thenComparing(Group::depth, Comparator.reverseOrder()));
        for (Group group : left) {
            String kind = ROLE;
            for (int i = 1; !open.contains(kind) && kinds.containsKey(kind) || !fits(kind, group); i++) {
                kind = i == 1 ? "group" : "group" + i;
            }
            open.add(kind);
            add(kind, group);
        }
    }

    private Group want(String kind, String name, List<Group> left) {
        Group group = left.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> wrong(
                        Messages.text("RolesAndLabels.unusableGroup", name),
                        Suggest.hint(name, left.stream().map(Group::name).toList())));
        if (!fits(kind, group)) {
            throw wrong(
                    Messages.text("RolesAndLabels.overlappingGroups", name, kind),
                    Messages.text("RolesAndLabels.overlappingGroupsHint"));
        }
        add(kind, group);
        return group;
    }

    private static SuilException wrong(String message, String hint) {
        return new SuilException(List.of(
                Problem.of(ProblemCode.SELECTOR_NOTHING, (Origin) null, message).withHint(hint)));
    }

    private void add(String kind, Group group) {
        kinds.computeIfAbsent(kind, key -> new ArrayList<>()).add(group);
    }

    /** Whether no host of {@code group} is in another group of {@code kind}. */
    private boolean fits(String kind, Group group) {
        return kinds.getOrDefault(kind, List.of()).stream()
                .allMatch(other -> Collections.disjoint(members(other), members(group)));
    }

    private Set<Host> members(Group group) {
        return members.getOrDefault(group, Set.of());
    }

    /** The groups with hosts. */
    Collection<Group> groups() {
        return members.keySet();
    }

    /** The kinds in layer order. As in Ansible, deeper groups get a higher layer. */
    List<String> kinds() {
        return kinds.keySet().stream()
                .sorted(Comparator.comparingDouble((String kind) -> kinds.getOrDefault(kind, List.of()).stream()
                                .mapToInt(Group::depth)
                                .average()
                                .orElse(Double.MAX_VALUE))
                        .thenComparing(kind -> kind.equals(ROLE)))
                .toList();
    }

    /** The groups of a kind. */
    List<Group> groups(String kind) {
        return kinds.getOrDefault(kind, List.of());
    }

    /** The group of {@code kind} that {@code host} is in. */
    Optional<Group> group(String kind, Host host) {
        return groups(kind).stream()
                .filter(group -> members(group).contains(host))
                .findFirst();
    }

    /**
     * Returns the group that is the role of {@code host}. If the host is not in any role group, one of its other groups
     * is used as its role.
     */
    Group role(Host host) {
        return Stream.concat(open.stream(), kinds.keySet().stream())
                .flatMap(kind -> group(kind, host).stream())
                .findFirst()
                .orElseThrow();
    }
}
