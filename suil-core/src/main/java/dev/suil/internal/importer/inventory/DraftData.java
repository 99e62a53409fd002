package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.importer.playbook.DraftedRoles;
import dev.suil.internal.importer.playbook.ImportedHost;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.resource.Bytes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What drafted modules change in the layers of an inventory. Use an instance for one set of layers. */
final class DraftData {

    private final @Nullable DraftedRoles roles;
    private final Map<String, ImportedHost> hosts = new LinkedHashMap<>();
    private final SecretSyntax syntax;

    /** By variable, the hosts that have a play's value from a lower layer. */
    private final Map<String, Set<String>> covered = new HashMap<>();

    /** @param roles null for an import without playbooks */
    DraftData(@Nullable DraftedRoles roles, List<ImportedHost> all, SecretSyntax syntax) {
        this.roles = roles;
        this.syntax = syntax;
        all.forEach(host -> hosts.put(host.name(), host));
    }

    Optional<DraftedRoles> roles() {
        return Optional.ofNullable(roles);
    }

    private Map<String, Value> overrides(String host) {
        return roles == null ? Map.of() : roles.overrides(host);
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

    /** Which values of plays a layer takes. A future node of another role must not inherit them. */
    enum PlayValues {
        /** Those of the plays for the group {@code all}. */
        OF_ALL,
        ANY,
        NONE
    }

    /** The same for a group. Call it for lower layers first, so that a play's value is written once. */
    Map<String, Value> ofGroup(Collection<Inventory.Host> group, Map<String, Value> inventory, PlayValues takes) {
        List<String> members = group.stream().map(Inventory.Host::name).toList();
        Map<String, Value> all = new LinkedHashMap<>(inventory);
        Map<String, Value> common = new LinkedHashMap<>(overrides(members.get(0)));
        for (String host : members) {
            all.keySet().removeAll(computed(host));
            common.entrySet().retainAll(overrides(host).entrySet());
        }
        all.keySet().removeIf(name -> common.containsKey(name) && takes != PlayValues.OF_ALL);
        common.values()
                .removeIf(value -> takes == PlayValues.NONE
                        || (takes == PlayValues.OF_ALL && roles != null && !roles.isOfAll(value)));
        common.keySet()
                .removeIf(name ->
                        !covered.computeIfAbsent(name, any -> new HashSet<>()).addAll(members));
        all.putAll(common);
        return all;
    }

    /** The modules of each play of a host, also those that stay with Ansible. */
    Map<String, List<String>> plays(String host) {
        return roles == null ? Map.of() : roles.plays(host);
    }

    Map<KeyPath, Written> parameters(String host) {
        return roles == null ? Map.of() : roles.parameters(Objects.requireNonNull(hosts.get(host)));
    }

    /** Its parameters, and its plays if a module or a later import needs them. */
    Map<KeyPath, Written> ofModules(String host) {
        Map<KeyPath, Written> values = new LinkedHashMap<>(parameters(host));
        if (roles != null
                && (!roles.isWhole()
                        || plays(host).size() > 1
                        || order(host).stream().anyMatch(roles::asksForPlay))) {
            plays(host).forEach((play, modules) -> values.put(KeyPath.of(RoleDefaults.PLAYS, play), list(modules)));
        }
        return values;
    }

    /** Those of {@link #ofModules} that all these hosts have. The plays keep their order. */
    Map<KeyPath, Written> ofModules(List<Inventory.Host> members) {
        List<Map<KeyPath, Written>> all =
                members.stream().map(host -> ofModules(host.name())).toList();
        Map<KeyPath, Written> common = new LinkedHashMap<>(all.get(0));
        all.forEach(own -> common.entrySet().retainAll(own.entrySet()));
        all.forEach(own -> own.keySet().stream()
                .filter(path -> path.segments().get(0).equals(RoleDefaults.PLAYS))
                .dropWhile(common::containsKey)
                .toList()
                .forEach(common::remove));
        return common;
    }

    static Sequence list(List<String> names) {
        Origin nowhere = Origin.file("");
        return new Sequence(
                names.stream().<Value>map(name -> Scalar.text(name, nowhere)).toList(), nowhere);
    }

    /** The modules of a host, also those that stay with Ansible. */
    List<String> order(String host) {
        return plays(host).values().stream().flatMap(List::stream).toList();
    }

    /** The first modules, as far as all these lists agree. The files of the nodes list the rest, which keeps the order. */
    static List<String> common(List<List<String>> orders) {
        List<String> first = orders.get(0);
        return first.stream()
                .takeWhile(module -> orders.stream().allMatch(order -> order.indexOf(module) == first.indexOf(module)))
                .toList();
    }

    boolean isImported(String module) {
        return roles != null && roles.names().contains(module);
    }

    static String line(List<String> modules) {
        return modules.stream().map(YamlScalars::text).collect(Collectors.joining(", ", "modules: [", "]"));
    }

    Map<String, Bytes> files() {
        Map<String, Bytes> files = new TreeMap<>();
        if (roles != null) {
            for (String module : roles.names()) {
                files.putAll(roles.files(module));
                LayerDraft layer = new LayerDraft("modules/" + module + "/data/main.yaml", syntax);
                roles.ofDependencies(module)
                        .forEach((path, value) -> layer.values().put(path, Optional.of(value)));
                files.putAll(layer.values().isEmpty() ? Map.of() : Map.of(layer.file(), Bytes.of(layer.text())));
            }
        }
        return files;
    }

    /** Whether the draft has these variables of a play, or this login. */
    boolean hasImported(Playbooks.Setting setting) {
        return setting.key().startsWith("vars")
                || (setting.key().equals("remote_user")
                        && hosts.keySet().stream()
                                .flatMap(host -> overrides(host).values().stream())
                                .anyMatch(value -> value.origin()
                                                .file()
                                                .equals(setting.place().file())
                                        && value.origin().line()
                                                == setting.place().line()));
    }

    void addNotes(VariableData data) {
        if (roles == null) {
            return;
        }
        roles.remarks()
                .forEach((remark, places) ->
                        places.forEach(place -> data.note(RoleDrafts.kind(remark), place, KeyPath.ROOT, "")));
        roles.neededVariables()
                .forEach(
                        one -> data.note(Note.Kind.NEEDED_VARIABLE, one.place(), KeyPath.of(one.name()), one.reader()));
        roles.neededRoles()
                .forEach(one -> data.note(Note.Kind.NEEDED_ROLE, one.place(), KeyPath.of(one.name()), one.reader()));
        roles.neededHandlers()
                .forEach(one -> data.note(Note.Kind.NEEDED_HANDLER, one.place(), KeyPath.of(one.name()), one.reader()));
        for (ImportedHost host : hosts.values()) {
            boolean played = !order(host.name()).isEmpty();
            host.variables().forEach((name, value) -> {
                if (host.computed().contains(name)) {
                    data.note(Note.Kind.COMPUTED, value.origin(), KeyPath.of(name), "");
                } else if (!roles.readByAny().contains(name) && !name.startsWith("ansible_") && played) {
                    data.note(Note.Kind.UNREAD, value.origin(), KeyPath.of(VariableData.MODULE, name), "");
                }
            });
        }
    }
}
