package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The hosts and groups of an inventory, with the variables that its sources set. Each source adds to it. */
final class Inventory {

    static final String ALL = "all";
    static final String UNGROUPED = "ungrouped";

    /** A variable that sets group precedence. Hosts do not inherit it. */
    private static final String PRIORITY = "ansible_group_priority";

    private static final int MAX_DEPTH = 2000;

    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();

    /** A group, identified by its name. */
    static final class Group {
        private final String name;
        private final Origin place;
        private final Set<Group> parents = new LinkedHashSet<>();
        private final List<Group> children = new ArrayList<>();
        private final Map<String, Value> variables = new LinkedHashMap<>();
        private int priority = 1;
        private int depth;

        private Group(String name, Origin place) {
            this.name = name;
            this.place = place;
            this.depth = name.equals(ALL) ? 0 : 1;
        }

        String name() {
            return name;
        }

        /** The location where the group is first mentioned. */
        Origin place() {
            return place;
        }

        Map<String, Value> variables() {
            return variables;
        }

        /** The length of the longest path from {@link #ALL}. Deeper groups take precedence. */
        int depth() {
            return depth;
        }

        /** Whether this is {@code group} or one of its descendants. */
        boolean isWithin(Group group) {
            return withParents(Set.of(this)).contains(group);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** A host, identified by its name. */
    static final class Host {
        private final String name;
        private final Origin place;
        private final Set<Group> groups = new LinkedHashSet<>();
        private final Map<String, Value> variables = new LinkedHashMap<>();

        private Host(String name, Origin place) {
            this.name = name;
            this.place = place;
        }

        String name() {
            return name;
        }

        /** The location where the host is first mentioned. */
        Origin place() {
            return place;
        }

        Map<String, Value> variables() {
            return variables;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** The group of all hosts. */
    Group all() {
        return group(ALL, Origin.file(""));
    }

    /** All groups except {@link #ALL}, in source order. */
    List<Group> groups() {
        return groups.values().stream().filter(group -> !group.name.equals(ALL)).toList();
    }

    Collection<Host> hosts() {
        return hosts.values();
    }

    /** Returns the group called {@code name}, creating it if necessary. */
    Group group(String name, Origin place) {
        return groups.computeIfAbsent(name, key -> new Group(key, place));
    }

    Optional<Host> host(String name) {
        return Optional.ofNullable(hosts.get(name));
    }

    /** Adds the host called {@code name} to {@code group} and returns it. Creates the host if necessary. */
    Host host(String name, Origin place, Group group) {
        Host host = hosts.computeIfAbsent(name, key -> new Host(key, place));
        if (!group.name.equals(ALL)) {
            host.groups.add(group);
        }
        return host;
    }

    /**
     * Makes {@code child} a subgroup of {@code parent}. Returns false, and does nothing, if that would create a cycle.
     *
     * @throws SuilException if that nests a group too deeply
     */
    static boolean nest(Group parent, Group child) {
        if (parent.isWithin(child)) {
            return false;
        }
        if (!parent.name.equals(ALL) && child.parents.add(parent)) {
            parent.children.add(child);
            deepen(child, parent.depth + 1);
        }
        return true;
    }

    private static void deepen(Group group, int depth) {
        if (depth > MAX_DEPTH) {
            throw new SuilException(
                    List.of(IniSource.bad(group.place, Messages.text("Inventory.tooDeep", group, MAX_DEPTH))
                            .withHint(Messages.text("Inventory.tooDeepHint"))));
        } else if (depth > group.depth && !group.name.equals(ALL)) {
            group.depth = depth;
            for (Group child : group.children) {
                deepen(child, depth + 1);
            }
        }
    }

    /** Sets a group variable. */
    static void set(Group group, String name, Value value) {
        if (name.equals(PRIORITY)) {
            group.priority = value.toString().matches("[0-9]{1,9}") ? Integer.parseInt(value.toString()) : 1;
        } else {
            group.variables.put(name, value);
        }
    }

    /** Finishes reading. Afterwards, {@link #UNGROUPED} contains exactly the hosts that have no other group. */
    void complete() {
        for (Host host : hosts.values()) {
            host.groups.removeIf(group -> group.name.equals(UNGROUPED));
            if (host.groups.isEmpty()) {
                host.groups.add(group(UNGROUPED, host.place));
            }
        }
    }

    /** All groups of {@code host} except {@link #ALL}. Variables from later groups win. */
    static List<Group> groupsOf(Host host) {
        return withParents(host.groups).stream()
                .sorted(Comparator.comparingInt(Group::depth)
                        .thenComparingInt(group -> group.priority)
                        .thenComparing(Group::name))
                .toList();
    }

    private static Set<Group> withParents(Set<Group> groups) {
        Set<Group> all = new LinkedHashSet<>(groups);
        Deque<Group> open = new ArrayDeque<>(groups);
        while (!open.isEmpty()) {
            open.pop().parents.stream().filter(all::add).forEach(open::push);
        }
        return all;
    }
}
