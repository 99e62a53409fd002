package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the tasks of one play have done so far. It starts with what earlier plays did on the same hosts. */
final class PlayState {

    /**
     * The different values of a variable on the play's hosts.
     *
     * @param plain those that the data holds
     * @param everywhere whether each host has one
     */
    record InInventory(List<Object> plain, List<Object> computed, boolean everywhere) {}

    final PlaybookDraft draft;
    final AnsibleTask source;
    final List<ImportedHost> hosts;
    final Set<String> names;
    final KnownPaths paths = new KnownPaths();
    final PlayHandlers handlers = new PlayHandlers();
    final List<DraftModule> modules = new ArrayList<>();

    /** From {@code set_fact}, {@code include_vars} and {@code register}. */
    final List<Assignment> assigned = new ArrayList<>();

    /** The defaults and variables of the roles that tasks have imported. */
    final List<Assignment> exported = new ArrayList<>();

    /** The fields with which later packages get the index that Ansible has updated. */
    final Map<String, Object> indexUpdate = new LinkedHashMap<>();

    /** How its own tasks get their values. */
    final RoleInputs inputs;

    /** Its name in the data. */
    final String name;

    /** The name of the part that is being drafted. Ansible runs the handlers after each of the three parts. */
    String part;

    private final List<DraftModule> earlier = new ArrayList<>();
    private final Map<String, InInventory> inventory = new HashMap<>();
    private final int inherited;

    PlayState(PlaybookDraft draft, AnsibleTask source, String name, List<ImportedHost> hosts, List<PlayState> before) {
        this.name = name;
        this.part = name;
        this.inputs = draft.inputs(List.of(name));
        this.draft = draft;
        this.source = source;
        this.hosts = hosts;
        this.names = hosts.stream().map(ImportedHost::name).collect(Collectors.toUnmodifiableSet());
        for (PlayState other : before.stream()
                .filter(one -> !Collections.disjoint(one.names, names))
                .toList()) {
            boolean all = other.names.containsAll(names);
            earlier.addAll(other.modules);
            for (Assignment one : other.assigned.subList(other.inherited, other.assigned.size())) {
                assigned.add(
                        all
                                ? one
                                : new Assignment(
                                        one.name(),
                                        one.level(),
                                        new GapException(Messages.text("PlayState.someHosts", one.name()))));
            }
            if (all) {
                paths.addAll(other.paths);
            }
        }
        this.inherited = assigned.size();
    }

    /** The items so far on any of its hosts. */
    Stream<DraftItem> items() {
        return Plain.concat(earlier, modules).stream().flatMap(module -> module.items.stream());
    }

    InInventory inInventory(String variable) {
        return inventory.computeIfAbsent(variable, any -> {
            Set<Object> plain = new LinkedHashSet<>();
            Set<Object> computed = new LinkedHashSet<>();
            for (ImportedHost host : hosts) {
                Stream.ofNullable(host.variables().get(variable))
                        .map(draft.files::plain)
                        .forEach(value -> (host.computed().contains(variable) ? computed : plain).add(value));
            }
            return new InInventory(
                    List.copyOf(plain),
                    List.copyOf(computed),
                    hosts.stream().allMatch(host -> host.variables().containsKey(variable)));
        });
    }
}
