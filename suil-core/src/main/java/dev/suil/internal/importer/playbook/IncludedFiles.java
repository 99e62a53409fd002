package dev.suil.internal.importer.playbook;

import dev.suil.OsFacts;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that an include names on each system.
 *
 * @param bySystem without the systems that have no such file
 * @param optional whether Ansible goes on if there is no file
 * @param assumed the conditions that the variables in the name have today's values
 */
record IncludedFiles(Map<OsFacts, Path> bySystem, boolean dependsOnSystem, boolean optional, List<String> assumed) {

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
                scope.play().draft.systems.all().stream().noneMatch(found.bySystem::containsKey),
                Messages.text("IncludedFiles.missing", names.size() == 1 ? names.get(0) : names));
        return new IncludedFiles(found.bySystem, found.dependsOnSystem, false, found.assumed);
    }

    private static IncludedFiles find(List<Object> written, String kind, AnsibleTask task, TaskScope scope) {
        CompiledTexts texts = scope.texts();
        Set<String> assumed = new LinkedHashSet<>();
        Object names = Plain.mapStrings(written, name -> withTodaysValues(scope.localPath(name), scope, assumed));
        GapException.throwIf(!TargetSystems.decide(names, texts), Messages.text("IncludedFiles.computed"));
        List<Path> folders = Plain.concat(
                kind.equals("tasks") ? List.of(ProjectFiles.folder(task.file())) : List.of(),
                scope.searchPath(kind, task));
        Map<OsFacts, Path> found = new LinkedHashMap<>();
        for (OsFacts os : scope.play().draft.systems.possible()) {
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
        return new IncludedFiles(found, Expressions.isComputed(names), true, List.copyOf(assumed));
    }

    /** Fills in each expression that does not depend on the system, if all hosts agree on its value. */
    private static String withTodaysValues(String name, TaskScope scope, Set<String> assumed) {
        return Expressions.TAG.matcher(name).replaceAll(tag -> {
            if (tag.group(1) == null || TargetSystems.decide(tag.group(), scope.texts())) {
                return Matcher.quoteReplacement(tag.group());
            }
            Optional<String> ofSystem = scope.candidates(tag.group(1).strip()).stream()
                    .findFirst()
                    .filter(one -> one.level() == Assignment.Level.TASK
                            && one.value() instanceof String text
                            && TargetSystems.decide(text, scope.texts()))
                    .map(one -> one.value().toString());
            if (ofSystem.isPresent()) {
                return Matcher.quoteReplacement(ofSystem.get());
            }
            List<DraftVariable> reads = DraftVariable.complete(scope.reads(tag.group()));
            List<Object> values = Samples.withoutConditions(tag.group(), reads, scope);
            String expression = Expressions.operand(tag.group(1).strip());
            if (values.isEmpty()
                    && reads.size() == 1
                    && reads.get(0).kind() == DraftVariable.Kind.OPTIONAL
                    && expression.equals(reads.get(0).name())) {
                assumed.add(expression + " is not defined");
                return "{{ ansible_system.none }}"; // Ansible passes over a name that has no value
            }
            boolean isFixed = values.stream().distinct().count() == 1
                    && !DraftVariable.any(reads, DraftVariable.Kind.ENTRY)
                    && (values.get(0) instanceof String || values.get(0) instanceof Number)
                    && !values.get(0).equals(CompiledTexts.SECRET);
            assumed.addAll(
                    isFixed
                            ? List.of(expression + " | string == "
                                    + Expressions.of(values.get(0).toString()))
                            : List.of());
            return Matcher.quoteReplacement(
                    isFixed ? Expressions.escaped(values.get(0).toString()) : tag.group());
        });
    }

    List<Path> distinct() {
        return bySystem.values().stream().distinct().toList();
    }

    /** Limits a scope to the systems whose file passes {@code wanted}. */
    TaskScope where(Predicate<Path> wanted, TaskScope scope) {
        Map<OsFacts, Boolean> has = new LinkedHashMap<>();
        (optional ? scope.play().draft.systems.possible() : bySystem.keySet())
                .forEach(os -> has.put(os, bySystem.containsKey(os) && wanted.test(bySystem.get(os))));
        return has.containsValue(false)
                ? scope.with(new Clause(TargetSystems.choice(has, scope.texts()).where(one -> one), List.of(), null))
                : scope;
    }

    /** Adds a check that stops a node for which Ansible would take another file, or find none. */
    void requireFile(AnsibleTask task, TaskScope scope, DraftModule module) {
        module.dependsOnSystem |= dependsOnSystem;
        Map<OsFacts, Boolean> has = new LinkedHashMap<>();
        scope.play().draft.systems.possible().forEach(os -> has.put(os, bySystem.containsKey(os)));
        List<String> conditions = new ArrayList<>(assumed);
        if (!optional && has.containsValue(false)) {
            conditions.add(TargetSystems.choice(has, scope.texts()).where(one -> one));
        }
        if (!conditions.isEmpty()) {
            String name = Messages.text(
                    "IncludedFiles.check",
                    ProjectFiles.name(task.file()) + ":" + task.place().line());
            DraftItem check = new DraftItem(
                    task,
                    scope,
                    Plain.fields("assert", Expressions.escaped(name), "that", Expressions.all(conditions)),
                    "");
            check.reads.addAll(scope.reads(Expressions.printed(Expressions.all(conditions))));
            module.items.add(check);
        }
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
                Object usual = choice.otherwise().orElse(different.get(0));
                Object other = different.get(1 - different.indexOf(usual));
                all.add(new Assignment(
                        name,
                        level,
                        Expressions.printed(Expressions.operand(Expressions.of(other)) + " if "
                                + choice.where(other::equals) + " else " + Expressions.of(usual)),
                        null,
                        where));
            } else {
                int earlier = scope.candidates(name).stream()
                        .filter(one -> one.level() == level)
                        .toList()
                        .size();
                String table = name + "_by_os" + (earlier == 0 ? "" : "_" + (earlier + 1));
                Map<String, Object> rows = new LinkedHashMap<>(choice.table());
                choice.otherwise().ifPresent(value -> rows.put("other", value));
                String key = rows.containsKey("other")
                        ? "(" + choice.key() + ") if (" + choice.key() + ") in " + table + " else 'other'"
                        : choice.key();
                all.add(new Assignment(table, level, rows));
                all.add(new Assignment(name, level, Expressions.printed(table + "[" + key + "]"), null, where));
            }
        });
        return all;
    }
}
