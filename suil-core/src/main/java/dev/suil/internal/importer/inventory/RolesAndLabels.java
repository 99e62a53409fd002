package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.importer.inventory.Inventory.Host;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Maps inventory groups to roles and labels. A host can be in many groups, but has one role. So only groups that share
 * no host become roles. The others become values of labels. A kind is {@code role} or the name of a label.
 *
 * <p>The first choice for roles is groups that plays target, then the innermost groups, then those listed first in the
 * inventory.
 */
final class RolesAndLabels {

    /** The kind whose groups become roles. */
    static final String ROLE = "role";

    static final String ENVIRONMENT = "env";

    /** The label for the groups that are neither a role nor chosen for another label. */
    private static final String REST = "groups";

    static final Set<String> ENVIRONMENTS = Set.of(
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
    private final Map<Host, Group> roles = new HashMap<>();

    /**
     * @param played the names of groups that plays target
     * @param wanted the names of groups that the user chose, by kind
     * @throws SuilException if {@code wanted} has a group that does not exist, or two roles that share a host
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
            if (ENVIRONMENTS.contains(group.name()) && !wanted.containsKey(ENVIRONMENT)) {
                add(ENVIRONMENT, group);
                left.remove(group);
            }
        }
        left.sort(Comparator.comparing((Group group) -> !played.contains(group.name()))
                .thenComparing(Group::depth, Comparator.reverseOrder()));
        for (Group group : left) {
            add(fits(ROLE, group) ? ROLE : REST, group);
        }
        inventory.hosts().forEach(host -> roles.put(host, choose(host)));
    }

    private Group want(String kind, String name, List<Group> left) {
        Group group = left.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> wrong(
                        Messages.text("RolesAndLabels.unusableGroup", name),
                        Suggest.hint(name, left.stream().map(Group::name).toList())));
        if (kind.equals(ROLE) && !fits(kind, group)) {
            throw wrong(
                    Messages.text("RolesAndLabels.overlappingGroups", name, kind),
                    Messages.text("RolesAndLabels.overlappingGroupsHint"));
        }
        add(kind, group);
        return group;
    }

    private static SuilException wrong(String message, String hint) {
        return Rejections.of(ProblemCode.SELECTOR_NOTHING, message, hint);
    }

    private void add(String kind, Group group) {
        kinds.computeIfAbsent(kind, key -> new ArrayList<>()).add(group);
    }

    /** Whether no host of {@code group} is in another group of {@code kind}. */
    private boolean fits(String kind, Group group) {
        return kinds.getOrDefault(kind, List.of()).stream()
                .allMatch(other -> Collections.disjoint(members(other), members(group)));
    }

    Set<Host> members(Group group) {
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

    /** The groups of {@code kind} that {@code host} is in. Variables from later groups win. */
    List<Group> groups(String kind, Host host) {
        return Inventory.groupsOf(host).stream().filter(groups(kind)::contains).toList();
    }

    /** Whether the label is written as a list: it is the one for all other groups, or a host has several values. */
    boolean isList(String kind) {
        return kind.equals(REST)
                || groups(kind).stream()
                                .mapToLong(group -> members(group).size())
                                .sum()
                        > groups(kind).stream()
                                .flatMap(group -> members(group).stream())
                                .distinct()
                                .count();
    }

    /** Whether {@code group} is the role of some of its hosts, but not of all. */
    boolean isPartialRole(Group group) {
        long count =
                members(group).stream().filter(host -> role(host).equals(group)).count();
        return count > 0 && count < members(group).size();
    }

    /**
     * Returns the group that is the role of {@code host}. If the host is not in any role group, one of its other groups
     * is used as its role.
     */
    Group role(Host host) {
        return Objects.requireNonNull(roles.get(host));
    }

    private Group choose(Host host) {
        return Stream.concat(Stream.of(ROLE, REST), kinds.keySet().stream())
                .flatMap(kind -> groups(kind).stream())
                .filter(group -> members(group).contains(host))
                .findFirst()
                .orElseThrow();
    }
}
