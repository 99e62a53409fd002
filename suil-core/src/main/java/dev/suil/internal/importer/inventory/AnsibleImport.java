package dev.suil.internal.importer.inventory;

import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.importer.inventory.Inventory.Group;
import dev.suil.internal.importer.inventory.Inventory.Host;
import dev.suil.internal.importer.playbook.DraftedRoles;
import dev.suil.internal.importer.playbook.ImportedHost;
import dev.suil.internal.importer.playbook.PlaybookDraft;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.Names;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns an Ansible inventory into layers. Its variables become the data of one module, {@code vars}, with the same
 * names. Variable prefixes do not reliably identify modules, and assigning an unneeded module to a node would change
 * its host.
 */
public final class AnsibleImport {

    private static final String MODULE = VariableData.MODULE;
    private static final String DEPLOYMENT = VariableData.DEPLOYMENT;

    /**
     * What to import.
     *
     * @param workspace the folder that reported paths are relative to
     * @param fresh whether the workspace is new, so that {@code data/common.yaml} is written too
     * @param inventory a file, or a folder of inventory files
     * @param playbooks the playbook folder; empty to search for it
     * @param labels the group names that the user chose for each label or as roles
     * @param vault decrypts the values that Ansible Vault encrypted
     * @param syntax how secrets are written
     * @param roles the playbooks whose roles become modules
     * @param known the nodes that the workspace has
     */
    public record Source(
            Path workspace,
            boolean fresh,
            Path inventory,
            Optional<Path> playbooks,
            Map<String, List<String>> labels,
            Vault vault,
            SecretSyntax syntax,
            RoleDrafts.Request roles,
            KnownNodes known) {}

    /** Finds what suil would refuse in an import, on hosts with each of these systems. */
    public interface Check {
        List<Problem> errors(Result result, List<OsFacts> systems) throws IOException;
    }

    /**
     * The imported data.
     *
     * @param files the file contents by path, except {@code data/common.yaml}
     * @param connection the {@code deployment} for {@code data/common.yaml}; empty for none
     * @param patterns the layers that the hierarchy needs, lowest first
     * @param roles the number of nodes by role
     * @param labels the values by label
     * @param divided whether the label {@code env} stands for separate inventories
     * @param drafted null without playbooks
     * @param wanted for an import into a workspace that has the inventory; otherwise empty
     */
    public record Result(
            Map<String, Bytes> files,
            String connection,
            List<String> patterns,
            Map<String, Integer> roles,
            Map<String, List<String>> labels,
            boolean divided,
            List<Note> notes,
            List<String> nodes,
            @Nullable DraftedRoles drafted,
            List<RoleAddition.Wanted> wanted) {}

    private final Source source;
    private final SourceFiles files;
    private final Project project;
    private final AnsibleSettings configuration;
    private final Inventory inventory;
    private final Inventories variables;
    private final RolesAndLabels groups;
    private final VariableData data;
    private final DraftData drafts;

    private final LayerDraft all;
    private final Map<Group, LayerDraft> byGroup = new LinkedHashMap<>();
    private final Map<String, LayerDraft> byRole = new TreeMap<>();
    private final Map<Host, LayerDraft> byHost = new LinkedHashMap<>();
    private final Map<String, HostValues> values = new LinkedHashMap<>();

    /** Reads the inventory. */
    private AnsibleImport(Source source) {
        this.source = source;
        this.drafts = new DraftData(null, List.of(), source.syntax());
        Path folder = Files.isDirectory(source.inventory())
                ? source.inventory()
                : Optional.ofNullable(source.inventory().getParent()).orElse(source.inventory());
        this.files = new SourceFiles(source.workspace(), source.vault());
        this.data = new VariableData(source.vault(), new Assumptions(values::get));
        this.project = new Project(folder, source.playbooks(), source.workspace(), files);
        this.configuration = project.configuration();
        this.variables = new Inventories(source, project, files, file -> note(Note.Kind.SKIPPED, file));
        this.inventory = variables.whole();
        Map<String, List<String>> labels = new LinkedHashMap<>(source.labels());
        if (!variables.environments().isEmpty()) {
            labels.put(RolesAndLabels.ENVIRONMENT, variables.environments());
        }
        this.groups = new RolesAndLabels(inventory, project.played(), labels);
        this.all = lowestLayer(source);
    }

    /** Starts the layers of an inventory again, for drafted modules. */
    private AnsibleImport(AnsibleImport read, DraftData drafts) {
        this.source = read.source;
        this.drafts = drafts;
        this.files = read.files;
        this.data = new VariableData(source.vault(), new Assumptions(values::get));
        this.project = read.project;
        this.configuration = read.configuration;
        this.variables = read.variables;
        this.inventory = read.inventory;
        this.groups = read.groups;
        this.all = lowestLayer(source);
    }

    private static LayerDraft lowestLayer(Source source) {
        String file = "data/modules/" + MODULE + ".yaml";
        return new LayerDraft(file, source.fresh() ? CommonFile.FILE : file, source.syntax());
    }

    /**
     * Reads the inventory. Writes nothing.
     *
     * @throws SuilException if one of its files is invalid
     */
    public static Result read(Source source, Check check) throws IOException {
        AnsibleImport ansible = new AnsibleImport(source);
        Result result = ansible.result();
        SuilException.throwIfAny(ansible.files.problems().list());
        return source.roles().playbooks().isEmpty() || result.nodes().isEmpty() ? result : ansible.withModules(check);
    }

    private Result withModules(Check check) throws IOException {
        Map<String, Value> defaults = configuration.variables(source.workspace());
        List<ImportedHost> hosts = inventory.hosts().stream()
                .map(host -> RoleDrafts.host(
                        host.name(),
                        Inventory.groupsOf(host).stream().map(Group::name).toList(),
                        values(host),
                        defaults,
                        files.locked()))
                .toList();
        Map<String, String> nodes = new HashMap<>();
        names().forEach((host, node) -> nodes.put(host.name(), node));
        PlaybookDraft draft =
                RoleDrafts.of(source, project, files, hosts, source.known().forHosts(hosts, nodes));
        // The whole playbook is checked, also for a single role: that finds the gaps of the remaining ones.
        while (true) {
            DraftedRoles whole = draft.draft();
            DraftedRoles taken = draft.only(source.roles().roles());
            taken.requireReadable();
            List<Problem> errors = check.errors(
                    new AnsibleImport(this, new DraftData(whole, hosts, source.syntax())).result(),
                    draft.typicalSystems());
            if (!draft.reject(errors)) {
                AnsibleImport layers = new AnsibleImport(this, new DraftData(taken, hosts, source.syntax()));
                layers.result();
                errors.stream()
                        .map(error -> Objects.requireNonNullElse(error.place(), Origin.file(CommonFile.FILE)))
                        .filter(place -> !place.file().startsWith("modules/")
                                || taken.names().contains(place.file().split("/", -1)[1]))
                        .forEach(place -> layers.note(Note.Kind.INVALID, place));
                return layers.written();
            }
        }
    }

    private Result result() {
        Map<Host, String> names = names();
        names.forEach((host, node) -> {
            List<String> own =
                    variables.groupsOf(host).stream().map(Group::name).toList();
            HostIdentity owner = new HostIdentity(host.name(), node, own);
            Map<String, Value> effective = drafts.ofHost(host.name(), variables.effective(host));
            values.put(host.name(), new HostValues(owner, effective, files, values::get));
        });
        Map<String, Value> defaults = configuration.variables(source.workspace());
        if (!names.isEmpty()) {
            all.values().putAll(data.ofGroup(defaults, values(inventory.hosts()), all));
            all.values()
                    .putAll(data.ofGroup(
                            drafts.ofGroup(
                                    inventory.hosts(), variables.own(inventory.all()), DraftData.PlayValues.OF_ALL),
                            values(inventory.hosts()),
                            all));
        }
        for (String kind : groups.kinds()) {
            for (Group group : groups.groups(kind)) {
                LayerDraft layer = kind.equals(RolesAndLabels.ROLE)
                        ? role(name(group))
                        : new LayerDraft("data/groups/" + name(group) + ".yaml", source.syntax());
                layer.values()
                        .putAll(data.ofGroup(
                                drafts.ofGroup(
                                        groups.members(group),
                                        variables.own(group),
                                        kind.equals(RolesAndLabels.ROLE)
                                                ? DraftData.PlayValues.ANY
                                                : DraftData.PlayValues.NONE),
                                values(groups.members(group)),
                                layer));
                byGroup.put(group, layer);
            }
        }
        hostsByRole()
                .forEach((name, members) -> drafts.ofModules(members)
                        .forEach((path, value) -> role(name).values().put(path, Optional.of(value))));
        names.forEach((host, name) -> byHost.put(host, node(host, name, defaults)));
        shareValues();
        writeLabels();
        byHost.forEach((host, layer) -> {
            Map<KeyPath, Written> below = new HashMap<>();
            layers(host).forEach(lower -> lower.tag(below));
            layer.tag(below);
        });
        writeModules();
        notePassedOver();
        drafts.addNotes(data);
        return written();
    }

    /** The names of the nodes. */
    private Map<Host, String> names() {
        Map<Host, String> names = new LinkedHashMap<>();
        Set<String> taken = new HashSet<>();
        for (Host host : inventory.hosts()) {
            String name = name(host.name(), host.place(), Names::isNode, "-");
            while (!taken.add(name)) {
                name += "-2";
            }
            names.put(host, name);
        }
        return names;
    }

    private List<HostValues> values(Collection<Host> hosts) {
        return hosts.stream().map(this::values).toList();
    }

    private HostValues values(Host host) {
        return Objects.requireNonNull(values.get(host.name()));
    }

    private LayerDraft role(String name) {
        return byRole.computeIfAbsent(name, key -> new LayerDraft("data/roles/" + key + ".yaml", source.syntax()));
    }

    /** Returns the layers below the host's own layer, lowest first. */
    private List<LayerDraft> layers(Host host) {
        Stream<LayerDraft> ofGroups = groups.kinds().stream()
                .flatMap(kind -> kind.equals(RolesAndLabels.ROLE)
                        ? Stream.of(role(name(groups.role(host))))
                        : groups.groups(kind, host).stream().map(group -> Objects.requireNonNull(byGroup.get(group))));
        return Stream.concat(Stream.of(all), ofGroups).toList();
    }

    /** Builds a host's node file: its role, and the values that differ from those of its groups. */
    private LayerDraft node(Host host, String name, Map<String, Value> defaults) {
        LayerDraft layer = new LayerDraft("data/nodes/" + name + ".yaml", source.syntax());
        Map<KeyPath, Optional<Written>> inherited = new HashMap<>();
        layers(host).forEach(lower -> inherited.putAll(lower.values()));
        Map<KeyPath, Optional<Written>> wanted = data.of(values(host), defaults, layer);
        drafts.ofModules(host.name()).forEach((path, value) -> wanted.put(path, Optional.of(value)));
        if (!name.equals(host.name())) {
            wanted.putIfAbsent(
                    KeyPath.of(DEPLOYMENT, DeploymentKey.SSH_HOST.key()),
                    Optional.of(Scalar.text(host.name(), host.place())));
        }
        wanted.forEach((path, value) -> {
            if (!value.equals(inherited.get(path))) {
                layer.values().put(path, value);
            }
        });
        inherited.forEach((path, value) -> {
            if (value.isPresent() && !wanted.containsKey(path)) {
                layer.values().put(path, Optional.empty());
            }
        });
        layer.head().add("role: " + name(groups.role(host)));
        return layer;
    }

    /** Writes each label into the node's file, or into the role's if the role is a subgroup of all its values. */
    private void writeLabels() {
        Set<String> kinds = labels().keySet();
        hostsByRole().forEach((name, members) -> {
            Map<LayerDraft, List<String>> lines = new LinkedHashMap<>();
            kinds.forEach(kind -> {
                boolean shared = members.stream()
                        .allMatch(host -> groups.groups(kind, host).equals(groups.groups(kind, members.get(0)))
                                && groups.groups(kind, host).stream().allMatch(groups.role(host)::isWithin));
                for (Host host : shared ? members.subList(0, 1) : members) {
                    if (!groups.groups(kind, host).isEmpty()) {
                        lines.computeIfAbsent(shared ? role(name) : draft(host), layer -> new ArrayList<>())
                                .add(kind + ": " + label(kind, host));
                    }
                }
            });

            lines.forEach((layer, labels) -> layer.head().add("labels: {" + String.join(", ", labels) + "}"));
        });
    }

    private Map<String, List<Host>> hostsByRole() {
        return inventory.hosts().stream()
                .collect(Collectors.groupingBy(host -> name(groups.role(host)), TreeMap::new, Collectors.toList()));
    }

    /** Moves values from nodes to their role if all of the role's nodes get them from the same Ansible definition. */
    private void shareValues() {
        hostsByRole().forEach((role, members) -> {
            LayerDraft first = draft(members.get(0));
            for (KeyPath path : List.copyOf(first.values().keySet())) {
                Optional<Written> value = Objects.requireNonNull(first.values().get(path));
                if (members.size() > 1
                        && value.isPresent()
                        && !path.segments().get(0).equals(RoleDefaults.PLAYS)
                        && members.stream()
                                .allMatch(host -> hasSame(
                                        value.get(), draft(host).values().get(path)))
                        && members.stream().noneMatch(host -> isAbove(role(role), path, host))) {
                    role(role).values().put(path, value);
                    members.forEach(host -> draft(host).values().remove(path));
                }
            }
        });
    }

    private LayerDraft draft(Host host) {
        return Objects.requireNonNull(byHost.get(host));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static boolean hasSame(Written value, @Nullable Optional<Written> other) {
        return other != null
                && other.isPresent()
                && other.get().equals(value)
                && other.get().origin().equals(value.origin());
    }

    /** Whether a layer of {@code host} above {@code role} has a value at {@code path}. */
    private boolean isAbove(LayerDraft role, KeyPath path, Host host) {
        List<LayerDraft> layers = layers(host);
        return layers.subList(layers.indexOf(role) + 1, layers.size()).stream()
                .anyMatch(layer -> layer.values().containsKey(path));
    }

    private String name(Group group) {
        return name(group.name(), group.place(), Names::isName, "_");
    }

    private String name(String name, Origin place, Predicate<String> valid, String instead) {
        if (valid.test(name)) {
            return name;
        }
        String other = name.replaceAll("[^A-Za-z0-9.-]", instead).replaceAll("^[.-]+", "");
        data.note(Note.Kind.NAME, place, KeyPath.of(name), "");
        return other.isEmpty() ? "unnamed" : other;
    }

    private void notePassedOver() {
        for (Group group : inventory.groups()) {
            if (!groups.groups().contains(group) && !variables.own(group).isEmpty()) {
                data.note(Note.Kind.UNUSED, group.place(), KeyPath.of(group.name()), "");
            } else if (groups.isPartialRole(group)) {
                data.note(
                        Note.Kind.PARTIAL_ROLE,
                        group.place(),
                        KeyPath.of(group.name()),
                        role(name(group)).file());
            }
        }
        variables.unused().forEach(place -> note(Note.Kind.UNUSED, place));
        variables.skipped().forEach(place -> note(Note.Kind.SKIPPED, place));
        files.invalidPlaybooks().forEach(place -> note(Note.Kind.PLAYBOOK, place));
        files.duplicates()
                .forEach(key -> data.note(
                        Note.Kind.DUPLICATE,
                        Objects.requireNonNull(key.place()),
                        Objects.requireNonNull(key.path()),
                        ""));
        files.locked().forEach(place -> note(Note.Kind.VAULT, place));
        files.hiddenTemplates().forEach(place -> note(Note.Kind.EXPRESSION, place));
        variables
                .shared()
                .forEach(host -> data.note(
                        Note.Kind.SHARED,
                        host.place(),
                        KeyPath.of(host.name()),
                        draft(host).file()));
        if (!source.fresh() && !variables.environments().isEmpty()) {
            data.note(
                    Note.Kind.ENVIRONMENTS,
                    Origin.file(files.shown(source.inventory())),
                    KeyPath.ROOT,
                    CommonFile.FILE);
        }
        project.passedOver().stream()
                .filter(folder -> !variables.reads(folder))
                .forEach(folder -> note(Note.Kind.FOLDER, Origin.file(files.shown(folder))));
        project.playSettings().stream()
                .filter(one -> source.roles().playbooks().isEmpty() || !drafts.hasImported(one))
                .forEach(one -> data.note(Note.Kind.PLAY, one.place(), KeyPath.of(one.key()), ""));
        configuration.notFollowed(
                source.inventory(), (place, setting) -> data.note(Note.Kind.CONFIGURATION, place, setting, ""));
    }

    private void note(Note.Kind kind, Origin place) {
        data.note(kind, place, KeyPath.ROOT, "");
    }

    private List<LayerDraft> layers() {
        return Stream.of(List.of(all), byRole.values(), byGroup.values(), byHost.values())
                .flatMap(Collection::stream)
                .toList();
    }

    private boolean needsModule() {
        return drafts.roles().filter(roles -> !roles.names().isEmpty()).isPresent()
                || layers().stream().anyMatch(layer -> layer.has(MODULE))
                || !source.fresh() && all.has(DEPLOYMENT);
    }

    private void writeModules() {
        List<String> first = needsModule() ? List.of(MODULE) : List.of();
        hostsByRole().forEach((name, members) -> {
            List<String> common = DraftData.common(
                    members.stream().map(host -> drafts.order(host.name())).toList());
            role(name)
                    .head()
                    .add(
                            0,
                            DraftData.line(Stream.concat(
                                            first.stream(), common.stream().filter(drafts::isImported))
                                    .toList()));
            for (Host host : members) {
                List<String> own = drafts.order(host.name()).stream()
                        .skip(common.size())
                        .filter(drafts::isImported)
                        .toList();
                draft(host).head().addAll(own.isEmpty() ? List.of() : List.of(DraftData.line(own)));
            }
        });
    }

    /** What each node needs, if the workspace has some of the nodes already. */
    private List<RoleAddition.Wanted> wanted() {
        List<RoleAddition.Wanted> wanted = new ArrayList<>();
        Map<Host, String> names = names();
        DraftedRoles roles = drafts.roles()
                .filter(any -> source.known().hasAny(names.values()))
                .orElse(null);
        if (roles == null) {
            return wanted;
        }
        names.forEach((host, node) -> {
            Map<KeyPath, Written> own = new LinkedHashMap<>();
            Stream.concat(layers(host).stream(), Stream.of(draft(host)))
                    .forEach(layer -> layer.values()
                            .forEach((path, value) -> own.compute(path, (any, lower) -> value.orElse(null))));
            Set<String> read = roles.read(host.name());
            Set<KeyPath> ofHost = draft(host).values().keySet();
            own.keySet()
                    .removeIf(path -> !path.segments().get(0).equals(DEPLOYMENT)
                            && !(path.segments().get(0).equals(MODULE)
                                    && (read.contains(path.segments().get(1))
                                            || !source.known().hasAny(List.of(node)))));
            wanted.add(new RoleAddition.Wanted(
                    node,
                    name(groups.role(host)),
                    groups.kinds().stream()
                            .filter(kind -> !kind.equals(RolesAndLabels.ROLE)
                                    && !groups.groups(kind, host).isEmpty())
                            .collect(Collectors.toMap(
                                    kind -> kind, kind -> label(kind, host), (one, other) -> one, TreeMap::new)),
                    drafts.plays(host.name()),
                    own,
                    own.keySet().stream()
                            .filter(path -> Optional.ofNullable(own.get(path))
                                    .equals(all.values().get(path)))
                            .collect(Collectors.toSet()),
                    Set.copyOf(ofHost),
                    drafts.parameters(host.name())));
        });
        return wanted;
    }

    /** The value of a label as YAML. */
    private String label(String kind, Host host) {
        String text = groups.groups(kind, host).stream()
                .map(group -> YamlScalars.text(name(group)))
                .collect(Collectors.joining(", "));
        return groups.isList(kind) ? "[" + text + "]" : text;
    }

    private Result written() {
        Map<String, String> texts = new TreeMap<>();
        if (needsModule()) {
            texts.put(
                    "modules/" + MODULE + "/module.yaml",
                    "description: " + Messages.text("AnsibleImport.moduleDescription") + "\n");
        }
        texts.put(all.file(), source.fresh() ? all.text(MODULE) : all.text());
        layers().stream().skip(1).forEach(layer -> texts.put(layer.file(), layer.text()));
        texts.values().removeIf(String::isEmpty);
        Map<String, Bytes> contents = drafts.files();
        texts.forEach((path, text) -> contents.put(path, Bytes.of(text)));
        return new Result(
                contents,
                source.fresh() ? all.text(DEPLOYMENT) : "",
                patterns(texts),
                roles(),
                labels(),
                !variables.environments().isEmpty(),
                data.notes(),
                List.copyOf(names().values()),
                drafts.roles().orElse(null),
                wanted());
    }

    private List<String> patterns(Map<String, String> texts) {
        List<String> patterns = new ArrayList<>();
        if (texts.containsKey(all.file())) {
            patterns.add("modules/{module}.yaml");
        }
        for (String kind : groups.kinds()) {
            if (kind.equals(RolesAndLabels.ROLE)) {
                patterns.add("roles/{role}.yaml");
            } else if (groups.groups(kind).stream()
                    .anyMatch(group -> texts.containsKey("data/groups/" + name(group) + ".yaml"))) {
                patterns.add("groups/{label." + kind + "}.yaml");
            }
        }
        patterns.add("nodes/{node}.yaml");
        return patterns;
    }

    private Map<String, Integer> roles() {
        Map<String, Integer> roles = new TreeMap<>();
        byHost.keySet().forEach(host -> roles.merge(name(groups.role(host)), 1, Integer::sum));
        return roles;
    }

    private Map<String, List<String>> labels() {
        Map<String, List<String>> labels = new TreeMap<>();
        groups.kinds().stream()
                .filter(kind -> !kind.equals(RolesAndLabels.ROLE))
                .forEach(kind -> labels.put(
                        kind,
                        groups.groups(kind).stream().map(this::name).sorted().toList()));
        return labels;
    }
}
