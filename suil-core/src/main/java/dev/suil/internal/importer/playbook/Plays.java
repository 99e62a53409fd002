package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.importer.playbook.Assignment.Level;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows the plays of a playbook, and drafts their modules in Ansible's order. */
final class Plays {

    private static final Pattern KEY = Pattern.compile(
            "name|hosts|vars|vars_files|vars_prompt|roles|(pre_|post_)?tasks|handlers|tags|gather_\\w+|fact_path|force_handlers|diff|debugger|user");
    private static final Pattern OF_ROLLOUT =
            Pattern.compile("serial|strategy|order|max_fail_percentage|any_errors_fatal|throttle|ignore_unreachable");

    private final PlaybookDraft draft;
    private final List<PlayState> plays = new ArrayList<>();

    Plays(PlaybookDraft draft) {
        this.draft = draft;
    }

    List<DraftModule> read(List<Path> playbooks) {
        playbooks.forEach(file -> read(file, List.of()));
        return plays.stream().flatMap(play -> play.modules.stream()).toList();
    }

    /** @param imports the {@code import_playbook}s that lead to it */
    private void read(Path file, List<AnsibleTask> imports) {
        Origin place = Origin.file(draft.files.shown(file));
        try {
            for (Value item : draft.files.items(file)) {
                place = item.origin();
                AnsibleTask play = AnsibleTask.of(item, file, draft.files);
                if (play.has("hosts")) {
                    play(play, imports);
                } else {
                    GapException.throwIf(
                            !play.module().matches("import_playbook|include"), Messages.text("Plays.noHosts"));
                    follow(play, Plain.concat(imports, List.of(play)));
                }
            }
        } catch (GapException e) {
            throw ProjectFiles.invalid(place, e.reason(), null);
        }
    }

    private void follow(AnsibleTask task, List<AnsibleTask> imports) {
        List<Origin> path = imports.stream().map(AnsibleTask::place).toList();
        if (path.indexOf(task.place()) < path.size() - 1) {
            throw TaskScope.cycle(path);
        }
        String name = Plain.text(task.parameters().get(AnsibleTask.FREE_FORM))
                .replaceFirst("\\{\\{\\s*playbook_dir\\s*}}", ".");
        read(
                draft.files
                        .find(List.of(ProjectFiles.folder(task.file())), name, task.place())
                        .orElseThrow(() -> new GapException(Messages.text("Plays.noPlaybook", name))),
                imports);
    }

    private List<ImportedHost> hosts(AnsibleTask play, List<AnsibleTask> imports) {
        Map<String, @Nullable Object> variables = new HashMap<>(Plain.map(play.get("vars")));
        imports.forEach(one -> variables.putAll(Plain.map(one.get("vars"))));
        try {
            return ImportedHost.matching(
                    Plain.leaves(draft.texts.evaluate(Plain.list(play.get("hosts")), variables))
                            .map(Plain::text)
                            .toList(),
                    draft.hosts);
        } catch (TemplateException e) {
            throw new GapException(Messages.text("Plays.computedHosts"));
        }
    }

    private void play(AnsibleTask source, List<AnsibleTask> imports) {
        List<ImportedHost> hosts = hosts(source, imports);
        if (hosts.isEmpty()) {
            draft.remark(PlaybookDraft.Remark.NO_HOSTS, source.place());
            return;
        }
        String title = (source.has("name")
                        ? source.text("name")
                        : String.join(" ", Plain.strings(source.get("hosts")).toList()))
                .toLowerCase(Locale.ROOT)
                .replaceFirst("(?s)^(.{20,40})\\s.{10,}", "$1")
                .replaceFirst("(?s)^(.{60}).*", "$1");
        PlayState play = new PlayState(draft, source, name(title, source, hosts), hosts, plays);
        plays.add(play);
        Roles roles = new Roles(play);
        TaskWalk own = new TaskWalk(roles, title + (source.has("name") ? "" : " tasks"), null);

        Map<String, Object> keywords = new HashMap<>(source.values());
        keywords.computeIfAbsent("remote_user", key -> source.get("user"));
        TaskScope scope = new TaskScope(
                        play,
                        new ModuleUse(play.inputs, play.name, false),
                        List.of(ProjectFiles.folder(source.file())),
                        List.of(),
                        Map.of(),
                        Assignment.all(TargetSystems.CONSTANTS, Level.BUILT_IN),
                        List.of())
                .inheriting(keywords);
        scope = variables(source, scope.with(login(scope)), own);
        scope = scope.with(AnsibleFacts.of(scope, TaskUser.isRoot(scope)));
        if (source.entries().get("remote_user") instanceof Scalar user) {
            draft.shared.offer(
                    List.of(new Assignment("ansible_ssh_user", Level.PLAY, user.text(), user, null)),
                    play.name,
                    hosts.stream()
                            .filter(host -> host.setting("", "ansible_user", "ansible_ssh_user")
                                    .isEmpty())
                            .map(ImportedHost::name)
                            .collect(Collectors.toSet()),
                    isForAll(source));
        }
        for (AnsibleTask outer : Plain.concat(imports, List.of(source))) {
            if (Conditions.isNeverRun(outer, draft)) {
                return;
            }
        }
        for (AnsibleTask outer : imports) {
            scope = scope.with(offered(ProjectFiles.entries(outer.entries().get("vars")), play))
                    .withKeyword("when", Conditions.all(outer, scope));
        }
        for (int i = 0; i < source.entries().size(); i++) {
            String key = source.entries().key(i);
            if (OF_ROLLOUT.matcher(key).matches()) {
                draft.remark(PlaybookDraft.Remark.ROLLOUT, source.entries().keyOrigin(i));
            } else {
                GapException.throwIf(
                        !KEY.matcher(key).matches() && !AnsibleTask.INHERITED.contains(key),
                        Messages.text("Plays.unknownKey", key));
            }
        }
        sections(source, scope, roles, own);
        lockedFiles(scope);
    }

    private static boolean isForAll(AnsibleTask play) {
        return Plain.strings(play.get("hosts")).allMatch(pattern -> pattern.matches("all|\\*"));
    }

    /** The play keeps the name that an earlier import gave it, although it may have lost roles since. */
    private String name(String title, AnsibleTask source, List<ImportedHost> hosts) {
        String file = ProjectFiles.name(source.file()).replaceFirst("\\.\\w+$", "");
        String base = DraftModules.word("play " + (file.equals(title) ? file : file + " " + title))
                .replaceFirst("^play-", "");
        List<String> roles = ProjectFiles.items(source.entries().get("roles")).stream()
                .map(entry -> entry instanceof Mapping named
                        ? Plain.text(named.entries().get(named.entries().has("role") ? "role" : "name"))
                        : Plain.text(entry))
                .map(DraftModules::ofRole)
                .toList();
        Map<String, Set<String>> known = new LinkedHashMap<>();
        hosts.forEach(host -> draft.workspace
                .plays(host.name())
                .forEach((name, own) ->
                        known.computeIfAbsent(name, any -> new HashSet<>()).addAll(own)));
        Predicate<String> free = name -> plays.stream().noneMatch(other -> other.name.equals(name));
        Predicate<Map.Entry<String, Set<String>>> same = old -> old.getKey().matches(Pattern.quote(base) + "(-\\d+)?")
                && (roles.isEmpty() || !Collections.disjoint(old.getValue(), roles));
        Predicate<Map.Entry<String, Set<String>>> renamed =
                old -> !roles.isEmpty() && old.getValue().containsAll(roles);
        return Stream.of(same.and(renamed), same, renamed)
                .flatMap(test -> known.entrySet().stream().filter(test))
                .map(Map.Entry::getKey)
                .filter(free)
                .findFirst()
                .orElseGet(() -> Stream.iterate(1, number -> number + 1)
                        .map(number -> number == 1 ? base : base + "-" + number)
                        .filter(free.and(name -> !known.containsKey(name)))
                        .findFirst()
                        .orElseThrow());
    }

    /** A file that no password decrypts can override any variable of the data. */
    private static void lockedFiles(TaskScope scope) {
        PlayState play = scope.play();
        List<String> files = play.hosts.stream()
                .flatMap(host -> host.locked().stream())
                .distinct()
                .toList();
        AnsibleTask start = new AnsibleTask(play.source.file(), play.source.place(), Entries.empty(), Map.of());
        for (DraftModule module : files.isEmpty() ? List.<DraftModule>of() : play.modules) {
            if (Plain.concat(module.items, module.handlers.values()).stream()
                    .anyMatch(item -> !item.allReads().isEmpty())) {
                module.gap(start, scope, ProjectFiles.locked(files.get(0)).reason());
            }
        }
    }

    private void sections(AnsibleTask source, TaskScope around, Roles roles, TaskWalk own) {
        PlayState play = around.play();
        List<Value> entries = ProjectFiles.items(source.entries().get("roles"));
        TaskScope scope = around.with(roles.exported(entries, source.file(), around));
        roles.defineHandlers(entries, source.file(), scope);
        for (String section : List.of("pre_tasks", "tasks", "post_tasks")) {
            int first = play.modules.size();
            play.part = play.name + (section.equals("tasks") ? "" : "-" + section.replace("_tasks", ""));
            if (section.equals("tasks")) {
                entries.forEach(entry -> roles.start(roles.entry(entry, source.file()), scope));
            }
            own.tasks(ProjectFiles.items(source.entries().get(section)), source.file(), scope);
            own.endModule();
            play.handlers.define(ProjectFiles.items(source.entries().get("handlers")), source.file(), scope);
            play.handlers.place(play.modules.subList(section.equals("pre_tasks") ? 0 : first, play.modules.size()));
        }
        play.modules.forEach(module -> module.lastChecks.forEach(Runnable::run));
        play.modules.forEach(DownloadGaps::join);
        roles.noteLeaks(entries, source.file());
    }

    /** suil keeps the login in {@code deployment}, where no template can read it. */
    private static List<Assignment> login(TaskScope scope) {
        List<String> users = scope.play().hosts.stream()
                .map(host -> TaskUser.login(host, scope))
                .distinct()
                .toList();
        Map<String, Object> values = new HashMap<>();
        scope.play()
                .hosts
                .forEach(host -> host.connection()
                        .keySet()
                        .forEach(name -> values.put(name, new GapException(Messages.text("Plays.connection", name)))));
        if (users.size() == 1 && !users.get(0).isEmpty()) {
            values.put("ansible_user", users.get(0));
        }
        return Assignment.all(values, Level.PLAY);
    }

    private List<Assignment> offered(Entries<Value> entries, PlayState play) {
        return draft.shared.offer(
                Assignment.all(entries, Level.PLAY, draft.files), play.name, play.names, isForAll(play.source));
    }

    private TaskScope variables(AnsibleTask source, TaskScope around, TaskWalk own) {
        TaskScope scope = around;
        Value vars = source.entries().get("vars");
        for (Value part : vars instanceof Sequence list
                ? list.items()
                : Stream.ofNullable(vars).toList()) {
            scope = scope.with(offered(ProjectFiles.entries(part), scope.play()));
        }
        for (Object prompt : Plain.list(source.get("vars_prompt"))) {
            String name = Plain.text(Plain.map(prompt).get("name"));
            scope = scope.with(
                    List.of(new Assignment(name, Level.PLAY, new GapException(Messages.text("Plays.prompt", name)))));
        }
        Value files = source.entries().get("vars_files");
        for (Value entry : files instanceof Sequence list
                ? list.items()
                : Stream.ofNullable(files).filter(one -> !Plain.isNull(one)).toList()) {
            AnsibleTask line = new AnsibleTask(source.file(), entry.origin(), Entries.empty(), Map.of());
            try {
                List<Object> names = Plain.list(draft.files.plain(entry));
                IncludedFiles found = IncludedFiles.of(names, "vars", line, scope);
                if (found.dependsOnSystem()) {
                    found.requireFile(line, scope, own.module());
                }
                scope = scope.with(
                        found.dependsOnSystem()
                                ? found.variables(Level.PLAY, scope)
                                : offered(draft.files.variables(found.distinct().get(0)), scope.play()));
            } catch (GapException e) {
                own.module().gap(line, scope, e.reason());
            }
        }
        return scope;
    }
}
