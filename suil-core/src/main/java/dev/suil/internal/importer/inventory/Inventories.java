package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.importer.inventory.Inventory.Host;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The hosts to import, with their variables. A folder may hold separate inventories, such as {@code production} and
 * {@code staging}. Each becomes an environment, and its variables reach only its own hosts.
 */
final class Inventories {

    private final Inventory whole;
    private final VariableFiles variables;
    private final List<Separate> separate = new ArrayList<>();

    private record Separate(String name, Path path, Inventory inventory, VariableFiles variables) {

        Optional<Host> host(String wanted) {
            return inventory.host(wanted);
        }

        Optional<Map<String, Value>> ofGroup(String wanted) {
            return Stream.concat(Stream.of(inventory.all()), inventory.groups().stream())
                    .filter(group -> group.name().equals(wanted))
                    .findFirst()
                    .map(variables::own);
        }
    }

    /** @param passedOver receives the files in a folder that are not read */
    Inventories(AnsibleImport.Source source, Project project, SourceFiles files, Consumer<Origin> passedOver) {
        AnsibleSettings settings = project.configuration();
        whole = InventoryReader.read(source.inventory(), files, settings, passedOver);
        variables = new VariableFiles(project.variableFolders(), files, settings);
        if (!Files.isDirectory(source.inventory())
                || !files.problems().isEmpty()
                || source.labels().containsKey(RolesAndLabels.ENVIRONMENT)) {
            return;
        }
        List<Path> entries = InventoryReader.sources(source.inventory(), files, settings);
        if (entries.size() < 2 || !entries.stream().allMatch(Inventories::standsAlone)) {
            return;
        }
        for (Path entry : entries) {
            Separate one = new Separate(
                    name(entry),
                    entry,
                    InventoryReader.read(entry, files, settings, file -> {}),
                    Files.isDirectory(entry) ? variables.with(entry) : variables);
            separate.add(one);
            one.inventory()
                    .hosts()
                    .forEach(host -> whole.host(
                            host.name(), host.place(), whole.group(one.name(), Origin.file(files.shown(entry)))));
        }
        shared().forEach(host -> requireOneAddress(host, files));
    }

    private static String name(Path entry) {
        return SourceFiles.name(entry).replaceFirst("\\.(ini|ya?ml|json)$", "");
    }

    private static boolean standsAlone(Path entry) {
        return RolesAndLabels.ENVIRONMENTS.contains(name(entry))
                || Files.isDirectory(entry.resolve(VariableFiles.GROUPS))
                || Files.isDirectory(entry.resolve(VariableFiles.HOSTS));
    }

    private void requireOneAddress(Host host, SourceFiles files) {
        Set<String> addresses = new TreeSet<>();
        for (Separate one : separate) {
            one.host(host.name())
                    .map(own -> one.variables().effective(own, one.inventory().all()))
                    .ifPresent(own -> addresses.add(Objects.toString(
                            own.getOrDefault("ansible_host", own.get("ansible_ssh_host")), host.name())));
        }
        if (addresses.size() > 1) {
            files.problems()
                    .add(IniSource.bad(host.place(), Messages.text("Inventories.twoHosts", host.name()))
                            .withHint(Messages.text("Inventories.twoHostsHint")));
        }
    }

    /** All hosts and groups. Each separate inventory is a group too. */
    Inventory whole() {
        return whole;
    }

    /** The names of the separate inventories that have hosts; empty for a single inventory. */
    List<String> environments() {
        return separate.stream()
                .filter(one -> !one.inventory().hosts().isEmpty())
                .map(Separate::name)
                .distinct()
                .toList();
    }

    /** The hosts that are in several inventories. */
    List<Host> shared() {
        return whole.hosts().stream().filter(host -> having(host).count() > 1).toList();
    }

    private Stream<Separate> having(Host host) {
        return separate.stream().filter(one -> one.host(host.name()).isPresent());
    }

    /** The groups that Ansible has for a host. */
    List<Group> groupsOf(Host host) {
        return Inventory.groupsOf(
                having(host).findFirst().flatMap(one -> one.host(host.name())).orElse(host));
    }

    /** The variables of a host, from the first inventory that has it. */
    Map<String, Value> effective(Host host) {
        return having(host)
                .findFirst()
                .map(one -> one.variables()
                        .effective(
                                one.host(host.name()).orElseThrow(),
                                one.inventory().all()))
                .orElseGet(() -> variables.effective(host, whole.all()));
    }

    /** The variables of a group on which all inventories agree. An environment gets the others of its {@code all}. */
    Map<String, Value> own(Group group) {
        if (separate.isEmpty()) {
            return variables.own(group);
        }
        Map<String, Value> own = new LinkedHashMap<>();
        separate.stream()
                .filter(one -> one.name().equals(group.name()))
                .forEach(one -> one.ofGroup(Inventory.ALL).ifPresent(own::putAll));
        own.keySet().removeAll(agreed(Inventory.ALL).keySet());
        own.putAll(agreed(group.name()));
        return own;
    }

    private Map<String, Value> agreed(String group) {
        List<Map<String, Value>> each =
                separate.stream().flatMap(one -> one.ofGroup(group).stream()).toList();
        Map<String, Value> agreed = new LinkedHashMap<>(each.isEmpty() ? Map.of() : each.get(0));
        each.forEach(other -> agreed.entrySet().retainAll(other.entrySet()));
        return agreed;
    }

    /** Whether {@code folder} has the variables of a separate inventory. */
    boolean reads(Path folder) {
        return separate.stream().anyMatch(one -> one.path().equals(folder.getParent()));
    }

    List<Origin> unused() {
        return Stream.concat(Stream.of(variables), separate.stream().map(Separate::variables))
                .flatMap(one -> one.unused().stream())
                .toList();
    }

    List<Origin> skipped() {
        return variables.skipped();
    }
}
