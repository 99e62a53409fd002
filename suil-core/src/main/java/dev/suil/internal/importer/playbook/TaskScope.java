package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a task inherits from its play, roles, includes and blocks.
 *
 * @param folders the roles that it is in, innermost first, and then the playbook's folder
 * @param includes the tasks that led to it, outermost first
 * @param keywords the inherited keywords. {@code when} has the conditions that each task must translate itself
 * @param assignments the variables, in the order of their assignment
 * @param clauses its conditions and loops, outermost first
 */
record TaskScope(
        PlayState play,
        ModuleUse use,
        List<Path> folders,
        List<Origin> includes,
        Map<String, Object> keywords,
        List<Assignment> assignments,
        List<Clause> clauses) {

    ProjectFiles files() {
        return play.draft.files;
    }

    CompiledTexts texts() {
        return play.draft.texts;
    }

    Path playbookFolder() {
        return folders.get(folders.size() - 1);
    }

    TaskScope with(List<Assignment> more) {
        return new TaskScope(play, use, folders, includes, keywords, Plain.concat(assignments, more), clauses);
    }

    TaskScope with(Clause clause) {
        TaskScope inner = withClauses(clauses.contains(clause) ? clauses : Plain.concat(clauses, List.of(clause)));
        DraftVariable entry = clause.entry();
        return entry == null
                ? inner
                : inner.with(List.of(new Assignment(entry.name(), Assignment.Level.BUILT_IN, entry)));
    }

    TaskScope withClauses(List<Clause> others) {
        return new TaskScope(play, use, folders, includes, keywords, assignments, others);
    }

    /** Adds what earlier tasks have assigned. */
    TaskScope now() {
        Set<Assignment> known = Collections.newSetFromMap(new IdentityHashMap<>());
        known.addAll(assignments);
        List<Assignment> all = Stream.of(
                        play.exported.stream().filter(one -> !known.contains(one)),
                        assignments.stream(),
                        play.assigned.stream().filter(one -> !known.contains(one)))
                .flatMap(part -> part)
                .toList();
        return new TaskScope(play, use, folders, includes, keywords, all, clauses);
    }

    /** The same for a task that another module gets. */
    TaskScope in(ModuleUse other) {
        return new TaskScope(play, other, folders, includes, keywords, assignments, clauses);
    }

    /** For a role that a task of the play includes: the variables of that task are its parameters. */
    TaskScope giving() {
        List<Assignment> all = assignments.stream()
                .map(one -> one.level() == Assignment.Level.TASK || one.level() == Assignment.Level.PARAMETER
                        ? one.givenBy(Assignment.Giver.PLAY)
                        : one)
                .toList();
        return new TaskScope(play, use, folders, includes, keywords, all, clauses);
    }

    TaskScope inRole(Path role) {
        return new TaskScope(play, use, Plain.concat(List.of(role), folders), includes, keywords, assignments, clauses)
                .with(List.of(new Assignment(
                        "role_name", Assignment.Level.BUILT_IN, Expressions.escaped(ProjectFiles.name(role)))));
    }

    /** @throws SuilException if {@code task} includes itself */
    TaskScope through(AnsibleTask task) {
        List<Origin> path = Plain.concat(includes, List.of(task.place()));
        if (includes.contains(task.place())) {
            throw cycle(path);
        }
        return new TaskScope(play, use, folders, path, keywords, assignments, clauses);
    }

    /** @param path includes, of which the last is there twice */
    static SuilException cycle(List<Origin> path) {
        Origin last = path.get(path.size() - 1);
        String steps = path.stream()
                .skip(path.indexOf(last))
                .map(place -> place.file() + ":" + place.line())
                .collect(Collectors.joining(" -> "));
        return ProjectFiles.invalid(
                last, Messages.text("TaskScope.cycle", steps), Messages.text("TaskScope.cycleHint"));
    }

    /** Adds the keywords of {@code values} that tasks inherit. */
    TaskScope inheriting(Map<String, Object> values) {
        TaskScope scope = this;
        for (Map.Entry<String, Object> one : values.entrySet()) {
            if (AnsibleTask.INHERITED.contains(one.getKey()) && !Plain.isNull(one.getValue())) {
                scope = scope.withKeyword(
                        one.getKey(),
                        one.getKey().equals("environment")
                                ? Plain.concat(Plain.list(keywords.get("environment")), Plain.list(one.getValue()))
                                : one.getValue());
            }
        }
        return scope;
    }

    TaskScope withKeyword(String key, Object value) {
        Map<String, Object> all = new LinkedHashMap<>(keywords);
        all.put(key, value);
        return new TaskScope(play, use, folders, includes, all, assignments, clauses);
    }

    /** The assignments of a name, the strongest first. */
    List<Assignment> candidates(String name) {
        List<Assignment> all = new ArrayList<>(assignments.stream()
                .filter(one -> one.name().equals(name))
                .sorted(Comparator.comparing(Assignment::level))
                .toList());
        Collections.reverse(all);
        return all;
    }

    Optional<Registered> registered(String name) {
        Optional<Assignment> found =
                candidates(name).stream().findFirst().filter(one -> one.value() instanceof Registered);
        found.ifPresent(use.seen()::add);
        return found.map(one -> (Registered) one.value());
    }

    /** The variables that a value needs, each after those that it needs itself. */
    List<DraftVariable> reads(Object value) {
        return new VariableResolver(this, List.of()).reads(value, "");
    }

    /** The places where Ansible looks for a file of a task, such as a template. */
    List<Path> searchPath(String kind, AnsibleTask task) {
        List<Path> bases = new ArrayList<>(folders);
        bases.add(bases.size() - 1, ProjectFiles.folder(task.file()));
        return bases.stream()
                .flatMap(base -> Stream.of(base.resolve(kind), base))
                .toList();
    }

    /** A path on this machine, with the folders of the role and the playbook filled in. */
    String localPath(String path) {
        return path.replaceAll(
                        "\\{\\{\\s*role_path\\s*}}",
                        Matcher.quoteReplacement(folders.get(0).toString()))
                .replaceAll(
                        "\\{\\{\\s*playbook_dir\\s*}}",
                        Matcher.quoteReplacement(playbookFolder().toString()));
    }
}
