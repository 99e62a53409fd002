package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.importer.inventory.KnownNodes.Known;
import dev.suil.internal.importer.playbook.DraftedRoles;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.data.ListOrder;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds drafted modules to a workspace that has their nodes, with their data and their places in the lists of modules. It
 * changes no value and no module that is there. Use an instance once.
 */
public final class RoleAddition {

    private static final KeyPath MODULES = KeyPath.of("modules");
    private static final String VARS = RoleDefaults.VARS;
    private static final String OF_ALL = "data/modules/" + VARS + ".yaml";

    /**
     * What Ansible has for a node.
     *
     * @param labels as YAML
     * @param plays the modules of each play, also those that stay with Ansible
     * @param values its connection, and the variables that the modules read
     * @param ofAll those that it has from the group {@code all}
     * @param own those that it shares with no group
     */
    public record Wanted(
            String node,
            String role,
            Map<String, String> labels,
            Map<String, List<String>> plays,
            Map<KeyPath, Written> values,
            Set<KeyPath> ofAll,
            Set<KeyPath> own,
            Map<KeyPath, Written> parameters) {}

    private final AnsibleImport.Result result;
    private final DraftedRoles roles;
    private final Supplier<KnownNodes> open;
    private final KnownNodes before;
    private final LayerChanges changes;
    private final List<Wanted> wanted;
    private final Set<Note> notes = new LinkedHashSet<>();

    /** @param open reads the workspace as it is now */
    public RoleAddition(AnsibleImport.Source source, AnsibleImport.Result result, Supplier<KnownNodes> open) {
        this.result = result;
        this.roles = Objects.requireNonNull(result.drafted());
        this.open = open;
        this.before = source.known();
        this.changes = new LayerChanges(source.workspace(), source.syntax());
        this.wanted = result.wanted().stream()
                .filter(node -> !imported(node).isEmpty() || !before.nodes().containsKey(node.node()))
                .toList();
    }

    private List<String> imported(Wanted node) {
        return node.plays().values().stream()
                .flatMap(List::stream)
                .filter(roles.names()::contains)
                .toList();
    }

    /** The modules that it writes. */
    public List<String> newModules() {
        return roles.names().stream().filter(module -> !before.has(module)).toList();
    }

    /**
     * Writes everything, or nothing. Returns the files.
     *
     * @param errors finds the errors of the workspace
     * @throws SuilException if the modules do not fit the workspace
     */
    public List<String> write(Supplier<List<Problem>> errors) throws IOException {
        List<String> fresh = newModules();
        roles.names().stream().filter(module -> !fresh.contains(module)).forEach(this::requireReusable);
        Set<String> known = errors.get().stream().map(Problem::message).collect(Collectors.toSet());
        Map<String, Bytes> files = new TreeMap<>(result.files());
        files.keySet()
                .removeIf(file -> !file.startsWith("modules/")
                        || !(fresh.contains(file.split("/", -1)[1])
                                || (file.startsWith("modules/" + VARS + "/") && !before.has(VARS))));
        try {
            changes.create(files);
            wanted.stream()
                    .filter(node -> !before.nodes().containsKey(node.node()))
                    .forEach(this::addNode);
            changes.write();
            addModules(open.get());
            changes.write();
            addValues(open.get());
            changes.write();
            KnownNodes after = open.get();
            noteConflicts(after);
            noteMissingModules(after);
            SuilException.throwIfAny(errors.get().stream()
                    .filter(error -> !known.contains(error.message()))
                    .map(error -> error.withHint(
                            Messages.text("RoleAddition.invalidHint", Objects.requireNonNullElse(error.hint(), ""))
                                    .strip()))
                    .toList());
            return changes.written();
        } catch (IOException | RuntimeException e) {
            changes.undo();
            throw e;
        }
    }

    /** The conflicts, and the other differences that concern these modules. */
    public List<Note> notes() {
        Set<KeyPath> read =
                wanted.stream().flatMap(node -> node.values().keySet().stream()).collect(Collectors.toSet());
        return Stream.concat(
                        notes.stream(),
                        result.notes().stream()
                                .filter(note -> note.kind().compareTo(Note.Kind.COMPUTED) < 0
                                        || note.kind() == Note.Kind.VAULT
                                        || (read.contains(note.path()) && note.kind() != Note.Kind.UNREAD)))
                .sorted(Comparator.comparing(Note::kind))
                .toList();
    }

    private void requireReusable(String module) {
        if (!before.isDraft(module)) {
            throw Rejections.failed(
                    Messages.text("RoleAddition.otherModule", module), Messages.text("RoleAddition.otherModuleHint"));
        }
        for (Wanted node : wanted) {
            node.plays().keySet().stream()
                    .filter(play -> isNewOn(node, module)
                            && !before.text(module, "module.yaml").contains("'" + play + "'"))
                    .flatMap(play -> roles.inModule(module, play).stream())
                    .findFirst()
                    .ifPresent(what -> {
                        throw Rejections.failed(
                                Messages.text("RoleAddition.inModule", module, what),
                                Messages.text("RoleAddition.inModuleHint"));
                    });
        }
        notes.add(new Note(Note.Kind.KEPT_MODULE, Origin.file("modules/" + module), KeyPath.ROOT, ""));
    }

    private boolean isNewOn(Wanted node, String module) {
        Known known = before.nodes().get(node.node());
        return known == null || !known.modules().contains(module) || !before.has(module);
    }

    private void addNode(Wanted node) {
        String labels = node.labels().entrySet().stream()
                .map(one -> one.getKey() + ": " + one.getValue())
                .collect(Collectors.joining(", "));
        changes.edit(
                before.data().nodeFile(node.node()),
                text -> new LayerText(
                        text.file(),
                        "role: " + node.role() + "\n" + (labels.isEmpty() ? "" : "labels: {" + labels + "}\n"),
                        text.syntax()));
        if (!before.data().roles().contains(node.role())) {
            changes.edit(
                    before.data().roleFile(node.role()),
                    text -> text.get(MODULES) == null ? text.withName(MODULES, VARS, List.of()) : text);
        }
    }

    private void addModules(KnownNodes now) {
        Map<String, Map<String, List<String>>> plays = new HashMap<>();
        Map<String, List<String>> orders = new HashMap<>();
        for (Wanted node : wanted) {
            Map<String, List<String>> own = plays(node, known(now, node.node()));
            ListOrder<String> order = new ListOrder<>();
            List<String> all = own.values().stream().flatMap(List::stream).toList();
            order.add(node.plays().entrySet().stream()
                    .flatMap(play ->
                            play.getValue().stream().filter(own.getOrDefault(play.getKey(), List.of())::contains))
                    .toList());
            order.add(known(now, node.node()).plays().values().stream()
                    .flatMap(List::stream)
                    .toList());
            plays.put(node.node(), own);
            orders.put(node.node(), order.sorted(all, name -> name));
        }
        for (String role : wanted.stream()
                .map(node -> known(now, node.node()).role())
                .distinct()
                .toList()) {
            List<String> members = members(now, role);
            List<String> common = DraftData.common(members.stream()
                    .map(node -> orders.getOrDefault(node, List.of()))
                    .toList());
            for (String node : members) {
                List<String> order = orders.getOrDefault(node, List.of());
                for (String module :
                        order.stream().filter(roles.names()::contains).toList()) {
                    if (!known(now, node).modules().contains(module)) {
                        List<String> earlier = order.subList(0, order.indexOf(module));
                        boolean shared = common.contains(module)
                                && members.stream()
                                        .allMatch(one -> Collections.disjoint(
                                                changes.read(now.data().nodeFile(one))
                                                        .names(MODULES),
                                                earlier));
                        list(
                                module,
                                shared ? now.data().roleFile(role) : now.data().nodeFile(node),
                                now.data().roleFile(role),
                                order);
                    }
                }
                plays.getOrDefault(node, Map.of()).forEach((play, modules) -> {
                    KeyPath path = KeyPath.of(RoleDefaults.PLAYS, play);
                    for (String module : modules) {
                        boolean shared = members.stream()
                                .allMatch(one -> plays.getOrDefault(one, Map.of())
                                        .getOrDefault(play, List.of())
                                        .contains(module));
                        String file =
                                shared ? now.data().roleFile(role) : now.data().nodeFile(node);
                        if (!known(now, node)
                                        .plays()
                                        .getOrDefault(play, List.of())
                                        .contains(module)
                                && !changes.read(file).names(path).contains(module)) {
                            changes.edit(
                                    file,
                                    text -> text.withName(
                                            path, module, order.subList(order.indexOf(module), order.size())));
                        }
                    }
                });
            }
        }
    }

    /** The plays that a node has had, and then the new ones. Each module stays in its first play. */
    private Map<String, List<String>> plays(Wanted node, Known known) {
        Map<String, List<String>> plays = new LinkedHashMap<>(known.plays());
        List<String> drafts = known.modules().stream()
                .filter(module -> before.hasDefaults(module) && !isNewOn(node, module))
                .toList();
        if (plays.isEmpty()
                && !node.plays().values().stream()
                        .flatMap(List::stream)
                        .toList()
                        .containsAll(drafts)) {
            plays.put("earlier", drafts);
        }
        node.plays().forEach((play, modules) -> {
            List<String> more = modules.stream()
                    .filter(module -> plays.values().stream().noneMatch(other -> other.contains(module)))
                    .toList();
            plays.merge(
                    play,
                    more,
                    (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
        });
        return plays;
    }

    private void list(String module, String file, String roleFile, List<String> order) {
        List<String> later = order.subList(order.indexOf(module) + 1, order.size());
        if (!changes.read(file).names(MODULES).contains(module)) {
            changes.edit(file, text -> text.withName(MODULES, module, later));
        }
        if (!file.equals(roleFile)
                && !Collections.disjoint(changes.read(roleFile).names(MODULES), later)) {
            notes.add(new Note(Note.Kind.ORDER, Origin.file(file), KeyPath.of(module), roleFile));
        }
    }

    private static Known known(KnownNodes now, String node) {
        return Objects.requireNonNull(now.nodes().get(node));
    }

    private static List<String> members(KnownNodes now, String role) {
        return now.nodes().keySet().stream()
                .filter(node -> known(now, node).role().equals(role))
                .toList();
    }

    /** A value goes into the lowest layer whose nodes all lack it and all need it. */
    private void addValues(KnownNodes now) {
        Map<String, Map<KeyPath, Written>> missing = new LinkedHashMap<>();
        for (Wanted node : result.wanted()) {
            Known known = now.nodes().get(node.node());
            boolean isNew = !before.nodes().containsKey(node.node());
            Map<KeyPath, Written> own = new LinkedHashMap<>(node.values());
            own.entrySet()
                    .removeIf(one -> known == null
                            || KnownNodes.isSame(known.get(one.getKey()), one.getValue())
                            || (one.getKey().segments().get(0).equals(VARS)
                                    ? known.get(one.getKey()) != null
                                            && !(isNew && node.own().contains(one.getKey()))
                                    : !isNew));
            node.parameters()
                    .forEach((path, value) ->
                            own.putAll(isNewOn(node, path.segments().get(0)) ? Map.of(path, value) : Map.of()));
            missing.put(node.node(), own);
        }
        for (Wanted node : wanted) {
            Known known = known(now, node.node());
            List<String> members = members(now, known.role());
            missing.getOrDefault(node.node(), Map.of()).forEach((path, value) -> {
                Predicate<String> needs =
                        one -> value.equals(missing.getOrDefault(one, Map.of()).get(path));
                boolean forAll = node.ofAll().contains(path)
                        && path.segments().get(0).equals(VARS)
                        && known.layers().contains(OF_ALL)
                        && now.nodes().values().stream().allMatch(one -> one.get(path) == null)
                        && missing.values().stream()
                                .allMatch(own -> own.getOrDefault(path, value).equals(value));
                String file = forAll
                        ? OF_ALL
                        : members.stream().allMatch(needs) && !node.own().contains(path)
                                ? now.data().roleFile(known.role())
                                : now.data().nodeFile(node.node());
                boolean replaces =
                        path.segments().get(0).equals(VARS) && known.get(path) != null && !(value instanceof Scalar);
                if (changes.read(file).get(path) == null) {
                    changes.edit(
                            file,
                            text -> text.with(path, replaces ? new Tagged(Tag.REPLACE, value, value.origin()) : value));
                }
            });
        }
    }

    /** A role that has left a play, or that was not asked for, reaches a new host only through the role of its node. */
    private void noteMissingModules(KnownNodes now) {
        for (Wanted node : wanted) {
            node.plays()
                    .forEach((play, modules) -> Stream.concat(
                                    modules.stream(),
                                    before.nodes().values().stream()
                                            .flatMap(other -> other.plays().getOrDefault(play, List.of()).stream()))
                            .filter(module -> !before.nodes().containsKey(node.node())
                                    && before.isDraft(module)
                                    && !known(now, node.node()).modules().contains(module))
                            .forEach(module -> notes.add(new Note(
                                    Note.Kind.MISSING_MODULE,
                                    Origin.file("modules/" + module),
                                    KeyPath.ROOT,
                                    now.data().nodeFile(node.node())))));
        }
    }

    private void noteConflicts(KnownNodes now) {
        for (Wanted node : wanted) {
            Map<KeyPath, Written> all = new LinkedHashMap<>(node.values());
            all.keySet().removeIf(path -> !path.segments().get(0).equals(VARS));
            all.putAll(node.parameters());
            all.forEach((path, value) -> {
                Written own = known(now, node.node()).get(path);
                if (own == null ? node.values().containsKey(path) : !KnownNodes.isSame(own, value)) {
                    notes.add(new Note(
                            Note.Kind.CONFLICT,
                            value.origin(),
                            path,
                            own == null ? "" : own.origin().file()));
                }
            });
        }
    }
}
