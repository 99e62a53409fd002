package dev.suil.internal.importer.playbook;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The modules of a playbook that an import takes, with their data. The other roles stay with Ansible. */
public final class DraftedRoles {

    /**
     * Something of an imported role that a remaining role needs.
     *
     * @param reader the module of that role
     */
    public record Needed(String name, Origin place, String reader) {}

    private final PlaybookDraft draft;
    private final DraftModules modules;
    private final Set<String> taken = new LinkedHashSet<>();
    private final Map<Origin, String> owners = new HashMap<>();

    /**
     * @param roles the names of roles or modules; empty for all
     * @throws SuilException if the playbook lacks one, or cannot be read
     */
    DraftedRoles(PlaybookDraft draft, DraftModules modules, List<String> roles) {
        this.draft = draft;
        this.modules = modules;
        Set<String> wanted = new HashSet<>(roles.isEmpty() ? modules.uses().keySet() : Set.of());
        roles.forEach(role -> named(role).forEach(use -> add(use, wanted)));
        modules.uses().keySet().stream().filter(wanted::contains).forEach(taken::add);
        modules.uses().forEach((name, uses) -> {
            if (taken.contains(name) || draft.workspace.hasDefaults(name)) {
                ModuleData.stored(uses).values().stream()
                        .filter(one -> uses.stream()
                                .allMatch(use -> data(name)
                                                        .given(use, Assignment.Giver.PLAY)
                                                        .get(one.name())
                                                == null
                                        && data(name)
                                                        .given(use, Assignment.Giver.DEPENDENT)
                                                        .get(one.name())
                                                == null))
                        .forEach(one -> owners.putIfAbsent(one.place(), name));
            }
        });
    }

    private List<DraftModule> named(String role) {
        String name = role.replaceFirst("^.*/(?=.)", "").replaceFirst("/$", "");
        List<DraftModule> found = modules.all().stream()
                .filter(use -> use.name.equals(name.replaceFirst("^\\w+\\.\\w+\\.", ""))
                        || use.name.equals(name)
                        || modules.name(use).equals(name))
                .toList();
        if (found.isEmpty()) {
            throw Rejections.usage(
                    Messages.text("DraftedRoles.unknown", role),
                    Suggest.hint(name, modules.uses().keySet()));
        }
        return found;
    }

    private void add(DraftModule use, Set<String> wanted) {
        String name = modules.name(use);
        if (wanted.add(name)) {
            modules.uses()
                    .getOrDefault(name, List.of())
                    .forEach(one -> one.requires.forEach(other -> add(other, wanted)));
        }
    }

    /** @throws SuilException if the tasks of one of its roles could not be read */
    public void requireReadable() {
        uses().flatMap(use -> Stream.ofNullable(use.failure)).findFirst().ifPresent(failure -> {
            throw failure;
        });
    }

    private Stream<DraftModule> uses() {
        return modules.all().stream().filter(use -> taken.contains(modules.name(use)));
    }

    private ModuleData data(String name) {
        return new ModuleData(name, modules.uses().getOrDefault(name, List.of()), owners);
    }

    /** The names of its modules, in the order of the plays. */
    public Set<String> names() {
        return taken;
    }

    public boolean isWhole() {
        return taken.size() == modules.uses().size();
    }

    /** The files of a module by their path in the workspace, without {@link #ofDependencies}. */
    public Map<String, Bytes> files(String name) {
        Map<String, Bytes> files = modules.files(name);
        files.put(
                "modules/" + name + "/" + RoleDefaults.FILE, Bytes.of(data(name).defaults()));
        return files;
    }

    /** The parameters that a module gives to those that it requires, if it does so in each play. */
    public Map<KeyPath, Written> ofDependencies(String name) {
        List<Map<KeyPath, Written>> all = modules.uses().getOrDefault(name, List.of()).stream()
                .map(use -> {
                    Map<KeyPath, Written> values = new LinkedHashMap<>();
                    use.requires.forEach(other -> values.putAll(given(other, Assignment.Giver.DEPENDENT)));
                    values.values()
                            .removeIf(value -> use.role == null
                                    || !value.origin().file().startsWith(draft.files.shown(use.role) + "/"));
                    return values;
                })
                .toList();
        return all.stream().distinct().count() == 1 ? all.get(0) : Map.of();
    }

    private Map<KeyPath, Written> given(DraftModule use, Assignment.Giver giver) {
        Map<KeyPath, Written> values = new LinkedHashMap<>();
        String name = modules.name(use);
        data(name).given(use, giver).forEach((variable, value) -> values.put(KeyPath.of(name, variable), value));
        return values;
    }

    /** What the plays give to the modules of a host, under their names. */
    public Map<KeyPath, Written> parameters(ImportedHost host) {
        Map<KeyPath, Written> values = new LinkedHashMap<>();
        List<DraftModule> own =
                uses().filter(use -> use.play.names.contains(host.name())).toList();
        for (DraftModule use : own) {
            String name = modules.name(use);
            data(name)
                    .defaults(use, host)
                    .forEach((variable, value) -> values.putIfAbsent(KeyPath.of(name, variable), value));
            values.putAll(given(use, Assignment.Giver.DEPENDENT));
            values.putAll(given(use, Assignment.Giver.PLAY));
        }
        own.forEach(use ->
                values.entrySet().removeAll(ofDependencies(modules.name(use)).entrySet()));
        return values;
    }

    /** The modules of each play of a host, also those that stay with Ansible. */
    public Map<String, List<String>> plays(String host) {
        Map<String, List<String>> plays = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>();
        modules.all().stream()
                .filter(use -> use.play.names.contains(host) && seen.add(modules.name(use)))
                .forEach(use -> plays.computeIfAbsent(use.use.play(), any -> new ArrayList<>())
                        .add(modules.name(use)));
        return plays;
    }

    /** Whether a module asks in which play its node is. */
    public boolean asksForPlay(String name) {
        return modules.text(name).text().contains(ModuleUse.PLAY);
    }

    /** What a play says for a module that its data cannot hold: its conditions, and the names of its computed variables. */
    public List<String> inModule(String name, String play) {
        return modules.uses().getOrDefault(name, List.of()).stream()
                .filter(use -> use.use.play().equals(play))
                .flatMap(use -> use.use.own().stream())
                .flatMap(own -> own instanceof Map ? Plain.map(own).keySet().stream() : Plain.strings(own))
                .distinct()
                .toList();
    }

    /** The variables of plays that go into {@code vars} of a host. */
    public Map<String, Value> overrides(String host) {
        return draft.shared.overrides(host);
    }

    /** Whether a play for the group {@code all} has this variable. */
    public boolean isOfAll(Value value) {
        return draft.shared.ofAll().contains(value.origin());
    }

    /** The variables that any task of the playbook reads. */
    public Set<String> readByAny() {
        return draft.shared.namesRead();
    }

    /** The variables that its modules read on a host. */
    public Set<String> read(String host) {
        return uses().filter(use -> use.play.names.contains(host))
                .flatMap(use -> Stream.concat(
                        use.reads().stream().map(DraftVariable::name),
                        use.use.seen().stream().map(Assignment::name)))
                .collect(Collectors.toSet());
    }

    public List<ImportedModule> report() {
        return taken.stream().map(modules::report).toList();
    }

    /** The modules that stay with Ansible, those with the fewest blocking gaps first. */
    public List<ImportedModule> remaining() {
        return modules.uses().keySet().stream()
                .filter(name -> !taken.contains(name) && !draft.workspace.has(name))
                .sorted(Comparator.comparingLong((String name) -> modules.gaps(name).values().stream()
                                .filter(blocks -> blocks)
                                .count())
                        .thenComparingInt(name -> modules.gaps(name).size()))
                .map(modules::report)
                .toList();
    }

    /** The blocking gaps of all modules. */
    public Set<ImportedModule.Gap> blocking() {
        Set<ImportedModule.Gap> all = new HashSet<>();
        modules.uses()
                .keySet()
                .forEach(name ->
                        modules.gaps(name).forEach((gap, blocks) -> all.addAll(blocks ? List.of(gap) : List.of())));
        return all;
    }

    /** The remarks, without those about the files of roles that stay. */
    public Map<PlaybookDraft.Remark, List<Origin>> remarks() {
        Set<String> own =
                uses().flatMap(use -> use.tasks.stream()).map(Origin::file).collect(Collectors.toSet());
        List<String> others = staying()
                .flatMap(use -> Stream.ofNullable(use.role))
                .map(role -> draft.files.shown(role) + "/")
                .toList();
        Map<PlaybookDraft.Remark, List<Origin>> remarks = new TreeMap<>();
        draft.remarks()
                .forEach((kind, places) -> remarks.put(
                        kind,
                        places.stream()
                                .filter(place -> own.contains(place.file())
                                        || others.stream().noneMatch(place.file()::startsWith))
                                .toList()));
        return remarks;
    }

    private Stream<DraftModule> staying() {
        return modules.all().stream().filter(use -> !taken.contains(modules.name(use)));
    }

    /** The variables of its roles that the remaining roles read, and that Ansible loses with them. */
    public List<Needed> neededVariables() {
        List<Needed> all = new ArrayList<>();
        List<Path> roles = roles();
        staying()
                .filter(use -> !draft.workspace.has(modules.name(use)))
                .forEach(use -> use.use.seen().forEach(one -> {
                    TaskScope scope = one.scope();
                    Origin place = one.value() instanceof Registered result
                            ? result.task().place()
                            : scope == null
                                    ? one.place()
                                    : Origin.file(
                                            draft.files.shown(scope.folders().get(0)) + "/");
                    boolean hidden = one.level() == Assignment.Level.DEFAULT
                            && use.play.inInventory(one.name()).everywhere();
                    if (!hidden
                            && roles.stream()
                                    .anyMatch(role -> !isRunBy(use, role)
                                            && place.file().startsWith(draft.files.shown(role) + "/"))) {
                        all.add(new Needed(one.name(), place, modules.name(use)));
                    }
                }));
        return all.stream().distinct().toList();
    }

    /** The handlers of its roles that the remaining roles notify. */
    public List<Needed> neededHandlers() {
        List<Needed> all = new ArrayList<>();
        staying()
                .filter(use -> !draft.workspace.has(modules.name(use)))
                .forEach(use -> roles().stream()
                        .filter(role -> !isRunBy(use, role))
                        .forEach(role -> use.notified
                                .getOrDefault(role, Set.of())
                                .forEach(name -> all.add(new Needed(
                                        name,
                                        Origin.file(draft.files.shown(role) + "/handlers"),
                                        modules.name(use))))));
        return all.stream().distinct().toList();
    }

    /** Its roles that the remaining roles depend on or include. */
    public List<Needed> neededRoles() {
        List<Needed> all = new ArrayList<>();
        staying()
                .filter(use -> !draft.workspace.has(modules.name(use)))
                .forEach(use -> roles().stream()
                        .filter(role -> !role.equals(use.role)
                                && (isRunBy(use, role)
                                        || use.tasks.stream()
                                                .anyMatch(task ->
                                                        task.file().startsWith(draft.files.shown(role) + "/tasks/"))))
                        .forEach(role -> all.add(new Needed(
                                ProjectFiles.name(role), Origin.file(draft.files.shown(role)), modules.name(use)))));
        return all.stream().distinct().toList();
    }

    private List<Path> roles() {
        return uses().flatMap(use -> Stream.ofNullable(use.role)).distinct().toList();
    }

    /** Ansible goes on running a role that a remaining one depends on. */
    private static boolean isRunBy(DraftModule use, Path role) {
        return role.equals(use.role) || use.requires.stream().anyMatch(other -> isRunBy(other, role));
    }
}
