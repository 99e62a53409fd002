package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.importer.inventory.Inventory.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The variables in the folders {@code group_vars} and {@code host_vars}. */
final class VariableFiles {

    static final String GROUPS = "group_vars";
    static final String HOSTS = "host_vars";

    /** The extensions of variable files, in the order in which Ansible looks for them. */
    private static final List<String> ENDINGS = List.of("", ".yml", ".yaml", ".json");

    private final List<Path> folders;
    private final SourceFiles files;
    private final Set<Path> used;
    private final List<Path> skipped;
    private final AnsibleSettings configuration;
    private final Map<Path, Map<String, Value>> read = new HashMap<>();

    /** @param folders the folders that may contain {@code group_vars} and {@code host_vars}; later folders win */
    VariableFiles(List<Path> folders, SourceFiles files, AnsibleSettings configuration) {
        this(folders, files, configuration, new HashSet<>(), new ArrayList<>());
    }

    private VariableFiles(
            List<Path> folders, SourceFiles files, AnsibleSettings configuration, Set<Path> used, List<Path> skipped) {
        this.used = used;
        this.skipped = skipped;
        this.configuration = configuration;
        this.folders = folders;
        this.files = files;
    }

    /** The variables of an inventory in a subfolder of the first folder. Both objects know what either has read. */
    VariableFiles with(Path inventory) {
        List<Path> all = new ArrayList<>(folders);
        all.add(1, inventory);
        return new VariableFiles(all, files, configuration, used, skipped);
    }

    /** Returns a group's variables from all sources. Later sources win. */
    Map<String, Value> own(Group group) {
        Map<String, Value> own = new LinkedHashMap<>(group.variables());
        of(GROUPS, group.name()).forEach(more -> configuration.override(own, more));
        return own;
    }

    /** The variables of a host, in the order of precedence that Ansible documents. */
    Map<String, Value> effective(Host host, Group all) {
        List<Group> ordered = Inventory.groupsOf(host);
        Map<String, Value> effective = new LinkedHashMap<>(all.variables());
        Consumer<Map<String, Value>> add = more -> configuration.override(effective, more);
        ordered.forEach(group -> add.accept(group.variables()));
        of(GROUPS, Inventory.ALL).forEach(add);
        List<List<Map<String, Value>>> ofGroups =
                ordered.stream().map(group -> of(GROUPS, group.name())).toList();
        List<Map<String, Value>> ofHost = of(HOSTS, host.name());
        for (int i = 0; i < ofHost.size(); i++) {
            for (List<Map<String, Value>> ofGroup : ofGroups) {
                add.accept(ofGroup.get(i));
            }
        }
        add.accept(host.variables());
        ofHost.forEach(add);
        return effective;
    }

    /**
     * The variables of a group or host, from each folder.
     *
     * @param kind {@link #GROUPS} or {@link #HOSTS}
     */
    private List<Map<String, Value>> of(String kind, String name) {
        return folders.stream()
                .map(folder -> read.computeIfAbsent(folder.resolve(kind).resolve(name), this::read))
                .toList();
    }

    /** Only the first file or folder with a valid extension is read. */
    private Map<String, Value> read(Path path) {
        Map<String, Value> variables = new LinkedHashMap<>();
        boolean first = true;
        for (String ending : ENDINGS) {
            Path found = path.resolveSibling(SourceFiles.name(path) + ending);
            if (Files.exists(found)) {
                used.add(found);
                if (first) {
                    add(found, variables);
                } else {
                    skipped.add(found);
                }
                first = false;
            }
        }
        return variables;
    }

    private void add(Path path, Map<String, Value> variables) {
        if (!Files.isDirectory(path)) {
            configuration.override(
                    variables, YamlSource.variables(files.mapping(path).entries()));
            return;
        }
        for (Path entry : files.list(path)) {
            if (Files.isDirectory(entry) || hasVariables(entry)) {
                add(entry, variables);
            } else if (!SourceFiles.isDocument(entry)) {
                skipped.add(entry);
            }
        }
    }

    private static boolean hasVariables(Path file) {
        String name = SourceFiles.name(file);
        int dot = name.lastIndexOf('.');
        return ENDINGS.contains(dot < 0 ? "" : name.substring(dot));
    }

    /** The files of a group or host that were not read, because of their ending. */
    List<Origin> skipped() {
        return skipped.stream().map(file -> Origin.file(files.shown(file))).toList();
    }

    /** The files and folders that were not read for any group or host. */
    List<Origin> unused() {
        List<Origin> unused = new ArrayList<>();
        for (Path folder : folders) {
            for (String kind : List.of(GROUPS, HOSTS)) {
                if (Files.isDirectory(folder.resolve(kind))) {
                    files.list(folder.resolve(kind)).stream()
                            .filter(entry -> !used.contains(entry) && !SourceFiles.isDocument(entry))
                            .forEach(entry -> unused.add(Origin.file(files.shown(entry))));
                }
            }
        }
        return unused;
    }
}
