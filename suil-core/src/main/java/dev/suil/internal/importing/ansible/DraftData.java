package dev.suil.internal.importing.ansible;

import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.importing.roles.ImportedHost;
import dev.suil.internal.importing.roles.PlaybookDraft;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.resource.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What drafted modules change in the layers of an inventory. Use an instance for one set of layers. */
final class DraftData {

    private final PlaybookDraft.Result draft;
    private final Map<String, ImportedHost> hosts = new LinkedHashMap<>();
    private final Map<String, LayerDraft> defaults = new LinkedHashMap<>();

    /** By variable, the hosts that have a play's value from the layer of a group. */
    private final Map<String, Set<String>> covered = new HashMap<>();

    DraftData(PlaybookDraft.Result draft, List<ImportedHost> all, SecretSyntax syntax) {
        this.draft = draft;
        all.forEach(host -> hosts.put(host.name(), host));
        Map<KeyPath, Written> earlier = new HashMap<>();
        draft.defaults().forEach((module, values) -> {
            LayerDraft layer = new LayerDraft("modules/" + module + "/data/main.yaml", syntax);
            layer.head().add(YamlScalars.text(module) + ": !REF \"{" + VariableData.MODULE + "}\"");
            layer.head().addAll(values.isEmpty() ? List.of(VariableData.MODULE + ": {}") : List.of());
            values.forEach(
                    (name, value) -> layer.values().put(KeyPath.of(VariableData.MODULE, name), Optional.of(value)));
            layer.tag(earlier);
            defaults.put(module, layer);
        });
        // Two modules with one default can come in either order.
        Map<KeyPath, Written> later = new HashMap<>();
        List<LayerDraft> reversed = new ArrayList<>(defaults.values());
        Collections.reverse(reversed);
        reversed.forEach(layer -> layer.tag(later));
    }

    /** For an import without playbooks. */
    static DraftData none(SecretSyntax syntax) {
        return new DraftData(
                new PlaybookDraft.Result(Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), List.of(), Map.of()),
                List.of(),
                syntax);
    }

    PlaybookDraft.Result draft() {
        return draft;
    }

    private Map<String, Value> overrides(String host) {
        return draft.overrides().getOrDefault(host, Map.of());
    }

    private Set<String> computed(String host) {
        return hosts.containsKey(host) ? hosts.get(host).computed() : Set.of();
    }

    /** With the values of plays, and without the expressions that a module would print as they are. */
    Map<String, Value> ofHost(String host, Map<String, Value> inventory) {
        Map<String, Value> all = new LinkedHashMap<>(inventory);
        all.keySet().removeAll(computed(host));
        all.putAll(overrides(host));
        return all;
    }

    /** The same for a group. Call it for lower layers first, so that a play's value is written once. */
    Map<String, Value> ofGroup(Collection<Inventory.Host> group, Map<String, Value> inventory) {
        List<String> members = group.stream().map(Inventory.Host::name).toList();
        Map<String, Value> all = new LinkedHashMap<>(inventory);
        Map<String, Value> common = new LinkedHashMap<>(overrides(members.get(0)));
        for (String host : members) {
            all.keySet().removeAll(computed(host));
            common.entrySet().retainAll(overrides(host).entrySet());
        }
        all.keySet().removeAll(common.keySet());
        common.keySet()
                .removeIf(name ->
                        !covered.computeIfAbsent(name, any -> new HashSet<>()).addAll(members));
        all.putAll(common);
        return all;
    }

    /** The defaults of all modules, which a layer must replace, not extend. */
    Map<KeyPath, Written> lowest() {
        Map<KeyPath, Written> all = new HashMap<>();
        defaults.values().forEach(layer -> layer.values().forEach((path, value) -> all.put(path, value.orElseThrow())));
        return all;
    }

    List<String> modules(Inventory.Host host) {
        return draft.modules().getOrDefault(host.name(), List.of());
    }

    /** The first modules, as far as all these hosts agree. Their own files list the rest, which keeps the order. */
    List<String> commonModules(List<Inventory.Host> members) {
        List<String> first = modules(members.get(0));
        return first.stream()
                .takeWhile(module ->
                        members.stream().allMatch(host -> modules(host).indexOf(module) == first.indexOf(module)))
                .toList();
    }

    static String line(List<String> modules) {
        return modules.stream().map(YamlScalars::text).collect(Collectors.joining(", ", "modules: [", "]"));
    }

    Map<String, Bytes> files() {
        Map<String, Bytes> files = new TreeMap<>(draft.files());
        defaults.values().forEach(layer -> files.put(layer.file(), Bytes.of(layer.text())));
        return files;
    }

    /** Whether the draft has these variables of a play, or this login. */
    boolean hasImported(Playbooks.Setting setting) {
        return setting.key().startsWith("vars")
                || (setting.key().equals("remote_user")
                        && draft.overrides().values().stream()
                                .flatMap(own -> own.values().stream())
                                .anyMatch(value -> value.origin()
                                                .file()
                                                .equals(setting.place().file())
                                        && value.origin().line()
                                                == setting.place().line()));
    }

    void addNotes(VariableData data) {
        draft.remarks()
                .forEach((remark, places) ->
                        places.forEach(place -> data.note(RoleDrafts.kind(remark), place, KeyPath.ROOT, "")));
        for (ImportedHost host : hosts.values()) {
            host.variables().forEach((name, value) -> {
                if (host.computed().contains(name)) {
                    data.note(Note.Kind.COMPUTED, value.origin(), KeyPath.of(name), "");
                } else if (!draft.read().contains(name)
                        && !name.startsWith("ansible_")
                        && draft.modules().containsKey(host.name())) {
                    data.note(Note.Kind.UNREAD, value.origin(), KeyPath.of(VariableData.MODULE, name), "");
                }
            });
        }
    }
}
