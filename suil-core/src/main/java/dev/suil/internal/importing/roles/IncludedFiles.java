package dev.suil.internal.importing.roles;

import dev.suil.OsFacts;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that an include names on each system.
 *
 * @param bySystem without the systems that have no such file
 * @param optional whether Ansible goes on if there is no file
 */
record IncludedFiles(Map<OsFacts, Path> bySystem, boolean dependsOnSystem, boolean optional) {

    private static final Pattern LOOKUP = Pattern.compile(
            "(?s)(?:lookup|query|q)\\(\\s*['\"](?:ansible\\.builtin\\.)?first_found['\"]\\s*,\\s*(.*?)((?:,\\s*\\w+\\s*=\\s*['\"]?\\w+['\"]?)*)\\s*\\)");

    /** Whether the loop of a task only chooses a file. */
    static boolean isFirstFound(AnsibleTask task) {
        return task.has("with_first_found")
                || lookup(task.values().getOrDefault("loop", "")).isPresent();
    }

    private static Optional<Matcher> lookup(Object value) {
        return Expressions.whole(value).map(LOOKUP::matcher).filter(Matcher::matches);
    }

    /** @param name the parameter of the include */
    static IncludedFiles named(Object name, String kind, AnsibleTask task, TaskScope scope) {
        Object source = isFirstFound(task)
                        && Expressions.whole(name)
                                .filter(one -> one.matches("\\w+"))
                                .isPresent()
                ? Objects.requireNonNull(task.get(task.loop().orElseThrow()))
                : name;
        Optional<Matcher> lookup = lookup(source);
        Object terms = lookup.map(found -> scope.candidates(found.group(1)).stream()
                        .findFirst()
                        .map(Assignment::value)
                        .orElse(Expressions.printed(found.group(1))))
                .orElse(source);
        boolean optional = lookup.filter(found -> found.group(2).matches("(?is).*(ignore|skip\\W*true).*"))
                .isPresent();
        List<Object> names = new ArrayList<>();
        for (Object term : Plain.list(terms)) {
            Map<String, Object> options = term instanceof Map ? Plain.map(term) : Map.of("files", term);
            optional |= Plain.isYes(options.get("skip"));
            for (Object folder : Plain.list(options.getOrDefault("paths", ""))) {
                Plain.list(options.get("files"))
                        .forEach(file -> names.add(folder.equals("") ? file : folder + "/" + file));
            }
        }
        return optional ? find(names, kind, task, scope) : of(names, kind, task, scope);
    }

    /** The first of {@code names} that exists. */
    static IncludedFiles of(List<Object> names, String kind, AnsibleTask task, TaskScope scope) {
        IncludedFiles found = find(names, kind, task, scope);
        GapException.throwIf(
                found.bySystem.isEmpty(),
                Messages.text("IncludedFiles.missing", names.size() == 1 ? names.get(0) : names));
        return new IncludedFiles(found.bySystem, found.dependsOnSystem, false);
    }

    private static IncludedFiles find(List<Object> written, String kind, AnsibleTask task, TaskScope scope) {
        CompiledTexts texts = scope.texts();
        Object names = Plain.mapStrings(written, scope::localPath);
        GapException.throwIf(!TargetSystems.decide(names, texts), Messages.text("IncludedFiles.computed"));
        List<Path> folders = Plain.concat(
                kind.equals("tasks") ? List.of(ProjectFiles.folder(task.file())) : List.of(),
                scope.searchPath(kind, task));
        Map<OsFacts, Path> found = new LinkedHashMap<>();
        for (OsFacts os : scope.play().draft.systems.all()) {
            for (Object name : Plain.list(names)) {
                try {
                    Plain.leaves(texts.evaluate(name, TargetSystems.variables(os)))
                            .flatMap(
                                    one -> scope
                                            .files()
                                            .find(folders, Plain.text(one), task.place())
                                            .filter(Files::isRegularFile)
                                            .stream())
                            .forEach(file -> found.putIfAbsent(os, file));
                } catch (TemplateException e) {
                    // This system has no such fact, for example no codename.
                }
            }
        }
        return new IncludedFiles(found, Expressions.isComputed(names), true);
    }

    List<Path> distinct() {
        return bySystem.values().stream().distinct().toList();
    }

    /** Limits a scope to the systems whose file passes {@code wanted}. */
    TaskScope where(Predicate<Path> wanted, TaskScope scope) {
        Map<OsFacts, Boolean> has = new LinkedHashMap<>();
        (optional ? scope.play().draft.systems.all() : bySystem.keySet())
                .forEach(os -> has.put(os, bySystem.containsKey(os) && wanted.test(bySystem.get(os))));
        TargetSystems.Choice<Boolean> choice = TargetSystems.choice(has, scope.texts());
        List<String> keys = choice.values().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
        return has.containsValue(false)
                ? scope.with(new Clause(choice.key() + " in " + Expressions.of(keys), List.of(), null))
                : scope;
    }

    /** The variables of the files. One whose value differs between systems is looked up in a table. */
    List<Assignment> variables(Assignment.Level level, TaskScope scope) {
        Map<String, Map<OsFacts, Object>> values = new LinkedHashMap<>();
        bySystem.forEach((os, file) -> Assignment.all(scope.files().variables(file), level, scope.files())
                .forEach(one -> values.computeIfAbsent(one.name(), name -> new LinkedHashMap<>())
                        .put(os, one.value())));
        List<Assignment> all = new ArrayList<>();
        values.forEach((name, own) -> {
            TaskScope where = where(file -> scope.files().variables(file).has(name), scope);
            TargetSystems.Choice<Object> choice = TargetSystems.choice(own, scope.texts());
            List<Object> different = own.values().stream().distinct().toList();
            if (different.size() == 1) {
                all.add(new Assignment(name, level, different.get(0), null, where));
            } else if (different.size() == 2 && different.stream().allMatch(Expressions::isSimple)) {
                List<String> keys = choice.values().entrySet().stream()
                        .filter(one -> one.getValue().equals(different.get(1)))
                        .map(Map.Entry::getKey)
                        .toList();
                all.add(new Assignment(
                        name,
                        level,
                        Expressions.printed(
                                Expressions.operand(Expressions.of(different.get(1))) + " if " + choice.key() + " in "
                                        + Expressions.of(keys) + " else " + Expressions.of(different.get(0))),
                        null,
                        where));
            } else {
                int earlier = scope.candidates(name).stream()
                        .filter(one -> one.level() == level)
                        .toList()
                        .size();
                String table = name + "_by_os" + (earlier == 0 ? "" : "_" + (earlier + 1));
                all.add(new Assignment(table, level, choice.values()));
                all.add(new Assignment(
                        name, level, Expressions.printed(table + "[" + choice.key() + "]"), null, where));
            }
        });
        return all;
    }
}
