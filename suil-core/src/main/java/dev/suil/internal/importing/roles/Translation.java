package dev.suil.internal.importing.roles;

import dev.suil.data.Entries;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.module.yaml.AnsibleRule;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns one task into items. Its {@link AnsibleRule} renames the parameters. {@link FileRules}, {@link EditRules},
 * {@link CommandRules} and {@link SystemRules} then write out where the two tools differ.
 */
final class Translation {

    /** The types whose result depends on the user. The others need root, in Ansible too. */
    private static final String OF_USER = "file|directory|link|line|block|replace|command|git";

    /** The flags that tasks often write as {@code KEY=yes}. */
    private static final String FLAGS =
            "enabled|masked|force|recurse|system|create|create_home|update|update_cache|purge|backrefs|install_recommends";

    final AnsibleTask task;
    final DraftModule module;
    final AnsibleRule rule;
    final Map<String, Object> fields = new LinkedHashMap<>();
    final List<DraftItem> items = new ArrayList<>();

    /** Its conditions about registered results, which a rule can turn into fields. */
    final List<String> ofResults;

    final SourceCopies sources;
    private final Map<String, Object> question = new LinkedHashMap<>();
    private TaskScope scope;

    Translation(AnsibleTask task, TaskScope scope, DraftModule module) {
        this.task = task;
        this.scope = scope;
        this.module = module;
        this.ofResults =
                new ArrayList<>(Plain.strings(scope.keywords().get("when")).toList());
        this.sources = new SourceCopies(task, scope, module);
        refuseKeywords();
        Map<String, Object> parameters = task.parameters();
        this.rule = AnsibleRule.of(task.module())
                .orElseThrow(() -> new GapException(Messages.text("Translation.noType", task.module())));
        GapException.throwIf(rule.type().isEmpty(), Messages.text("Translation.byHand", task.module(), advice()));
        if (Assignment.isLocked(parameters)) {
            throw ProjectFiles.locked(Messages.text("Translation.value"));
        }
        parameters.forEach(this::parameter);
        Entries<Value> defaults = rule.part("defaults");
        for (int i = 0; i < defaults.size(); i++) {
            fields.putIfAbsent(defaults.key(i), Plain.of(defaults.value(i)));
        }
    }

    static String ready(String module) {
        return Messages.text("Translation.ready", module);
    }

    private String advice() {
        return rule.hint().orElseGet(() -> Messages.text("Translation.seeHelp", type()))
                + rule.ready().map(Translation::ready).orElse("");
    }

    GapException unsupported(String what) {
        return new GapException(Messages.text("Translation.unsupported", task.module(), what, advice()));
    }

    void refuse(boolean condition, String what) {
        if (condition) {
            throw unsupported(what);
        }
    }

    private void refuseKeywords() {
        Map<String, Object> keywords = scope.keywords();
        GapException.throwIf(
                task.has("local_action")
                        || keywords.containsKey("delegate_to")
                        || (Plain.text(keywords.get("connection")).equals("local")
                                && !scope.play().hosts.stream()
                                        .allMatch(host -> host.setting(null, "ansible_connection")
                                                .equals("local"))),
                Messages.text("Translation.delegated", Messages.text("AnsibleTasks.delegate")));
        GapException.throwIf(
                Plain.mayBeYes(keywords.get("run_once")) && !task.module().matches("assert|fail"),
                Messages.text("Translation.once"));
        for (String key : List.of("module_defaults", "become_flags", "check_mode", "async", "failed_when")) {
            Object value = keywords.getOrDefault(key, task.get(key));
            GapException.throwIf(
                    value != null && !Plain.isNo(value) && !(key.equals("failed_when") && isQuestion()),
                    Messages.text("Translation.keyword", key));
        }
    }

    /** Whether it is a command that only reads. Mostly its author says so. */
    boolean isQuestion() {
        if (!task.module().matches("command|shell") || !task.has("register")) {
            return false;
        }
        Map<String, Object> parameters = task.parameters();
        return Plain.isNo(task.get("changed_when"))
                || Plain.isNo(task.get("check_mode"))
                || CommandRules.onlyReads(
                        Plain.text(parameters.getOrDefault("cmd", parameters.get(AnsibleTask.FREE_FORM))));
    }

    private void parameter(String name, Object given) {
        // Only the parameter knows what 'omit' means, so it takes the expression of such a variable.
        Object written = Expressions.whole(given)
                .flatMap(variable -> scope.candidates(variable).stream().findFirst())
                .filter(one -> one.scope() == null
                        && (one.level() != Assignment.Level.DEFAULT
                                || scope.play().hosts.stream()
                                        .noneMatch(host -> host.variables().containsKey(one.name()))))
                .map(Assignment::value)
                .filter(value -> Expressions.whole(value)
                        .filter(text -> text.matches("(?s).*\\bomit\\b.*"))
                        .isPresent())
                .orElse(given);
        Optional<String> field =
                name.equals("state") && !rule.part("states").isEmpty() ? Optional.of(name) : rule.field(name);
        if (Plain.isNull(written) || rule.lists("ignored", name)) {
            return;
        }
        Optional<Value> neutral = rule.neutral(name);
        refuse(
                field.isEmpty() && neutral.isEmpty() && !written.toString().contains("omit"),
                name.equals(AnsibleTask.FREE_FORM) ? Messages.text("Translation.freeForm") : "'" + name + "'");
        String unset = field.map(rule.part("defaults")::get)
                .map(Plain::of)
                .map(Expressions::of)
                .orElse("none");
        Object inlined = sources.withoutLookups(written);
        Object value = Registered.asFacts(
                Expressions.whole(inlined).isPresent() ? Expressions.replace(inlined, "omit", () -> unset) : inlined,
                scope);
        if (field.isPresent()) {
            fields.put(
                    field.get(),
                    value instanceof String word
                                    && word.matches("(?i)yes|no|true|false")
                                    && field.get().matches(FLAGS)
                            ? (Object) Plain.isYes(word)
                            : value);
            return;
        }
        List<String> values = samples(value);
        refuse(
                values.isEmpty()
                        || !values.stream()
                                .allMatch(one -> one.isEmpty()
                                        || neutral.filter(wanted -> one.equals(wanted.toString())
                                                        || (Plain.isYes(one) && Plain.isYes(wanted))
                                                        || (Plain.isNo(one) && Plain.isNo(wanted)))
                                                .isPresent()),
                "'" + name + "'");
    }

    TaskScope scope() {
        return scope;
    }

    String type() {
        return rule.type().orElseThrow();
    }

    String user() {
        return TaskUser.of(scope);
    }

    List<String> samples(Object value) {
        return Samples.texts(value, scope);
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    /** A field; empty if it is not set. */
    String text(String field) {
        return Plain.text(fields.get(field));
    }

    /** Removes a field, and returns it. */
    String take(String field) {
        return Plain.text(fields.remove(field));
    }

    /** Removes those of some fields that are set, and returns them. */
    Map<String, Object> takeAll(String... names) {
        Map<String, Object> taken = new LinkedHashMap<>();
        Stream.of(names)
                .filter(this::has)
                .forEach(name -> taken.put(name, Objects.requireNonNull(fields.remove(name))));
        return taken;
    }

    /** Replaces {@code state} with the fields that the rule has for it. */
    private void state() {
        Entries<Value> states = rule.part("states");
        Map<String, Map<String, Object>> byState = new LinkedHashMap<>();
        for (int i = 0; i < states.size(); i++) {
            for (String spelling : states.key(i).split(" ", -1)) {
                byState.put(spelling, Plain.map(Plain.of(states.value(i))));
            }
        }
        String state = states.isEmpty() ? "" : take("state");
        List<String> values = state.isEmpty() ? List.of() : samples(state);
        for (String one : values) {
            GapException.throwIf(one.matches("restarted|reloaded"), Messages.text("Translation.restart"));
            refuse(
                    !byState.containsKey(one) && !(one.isEmpty() && byState.containsKey("present")),
                    "'state: " + one + "'");
        }
        fields.putAll(byState.getOrDefault(state, Map.of()));
        if (Expressions.isComputed(state)) {
            refuse(states.size() == 1 && values.isEmpty(), Messages.text("Translation.computedState"));
            for (int i = 0; i < states.size(); i++) {
                List<String> words = List.of(states.key(i).split(" ")).stream()
                        .filter(word -> values.contains(word) || !word.matches("removed|running"))
                        .toList();
                String test = words.size() == 1 ? "== " + Expressions.of(words.get(0)) : "in " + Expressions.of(words);
                Plain.map(Plain.of(states.value(i)))
                        .forEach((field, on) -> fields.put(
                                field, Expressions.applied(state, on.equals(true) ? test : test.replace("==", "!="))));
            }
        }
        if (Boolean.TRUE.equals(fields.get("absent"))) {
            fields.keySet()
                    .removeIf(field -> !field.equals(type())
                            && !byState.getOrDefault(state, Map.of()).containsKey(field)
                            && !rule.lists("removal", field)
                            && !rule.lists("identity", field));
        } else if (!has("absent")) {
            fields.keySet().removeIf(field -> rule.lists("removal", field));
        }
    }

    /** Adds an item with all remaining fields. */
    void add() {
        Object name = fields.remove(type());
        if (name == null) {
            throw unsupported(Messages.text("Translation.noName"));
        }
        add(type(), name, fields);
    }

    DraftItem add(String type, Object name, Map<String, Object> others, String... conditions) {
        for (String condition : ofResults) {
            scope = scope.with(Conditions.clause(condition, scope, module, task));
        }
        ofResults.clear();
        TaskScope own = scope;
        for (String condition : conditions) {
            own = own.with(Conditions.clause(Expressions.moved(condition), own, module, task));
        }
        DraftItem item = new DraftItem(task, own, Plain.fields(type, name), "");
        item.fields.putAll(others);
        if (type.matches(OF_USER) && !rule.name().matches("apt.*|cron") && !user().equals(TaskUser.ROOT)) {
            item.fields.put("as", user());
        }
        if (!others.containsKey("name")) {
            new FactTiming(task, own, module).requireSettled(own.reads(name));
        }
        item.subjects.addAll(Samples.texts(name, own));
        item.notified.addAll(
                Plain.isNo(task.get("changed_when"))
                        ? List.of()
                        : Plain.strings(scope.keywords().get("notify")).toList());
        items.add(item);
        return item;
    }

    /** Makes the task a fact. */
    void ask(Map<String, Object> fact) {
        question.putAll(fact);
    }

    /** Takes the list of a loop as the list in a field, if nothing else uses its entry. */
    void unroll(String field) {
        List<Clause> clauses = scope.clauses();
        Clause last = clauses.isEmpty() ? Clause.NEVER : clauses.get(clauses.size() - 1);
        if (task.loop().isPresent()
                && last.isLoop()
                && clauses.stream().filter(Clause::isLoop).count() == 1
                && Expressions.whole(text(field)).equals(Optional.of("item"))
                && ofResults.isEmpty()
                && Plain.strings(fields)
                                .filter(text -> Expressions.isComputed(text)
                                        && DraftVariable.any(scope.reads(text), DraftVariable.Kind.ENTRY))
                                .count()
                        == 1) {
            fields.put(field, last.template());
            scope = scope.withClauses(clauses.subList(0, clauses.size() - 1));
        }
    }

    /** Rewrites a field. If it only prints a key of the task's own list, that list is rewritten. */
    void changeInLoop(String field, UnaryOperator<String> change) {
        String key = Expressions.whole(text(field))
                .filter(one -> one.matches("item\\.\\w+") && task.loop().isPresent())
                .orElse("item.")
                .substring("item.".length());
        List<Clause> clauses = new ArrayList<>(scope.clauses());
        int at = clauses.stream().map(Clause::isLoop).toList().lastIndexOf(true);
        if (!key.isEmpty()
                && at >= 0
                && clauses.get(at).value() instanceof List<?> written
                && written.stream().allMatch(Map.class::isInstance)
                && Plain.strings(fields)
                                .filter(text -> text.contains("item." + key))
                                .count()
                        == 1) {
            List<Map<String, Object>> entries = written.stream().map(Plain::map).toList();
            entries.forEach(entry -> entry.computeIfPresent(key, (name, value) -> Plain.mapStrings(value, change)));
            clauses.set(
                    at,
                    new Clause(entries, clauses.get(at).reads(), clauses.get(at).entry()));
            scope = scope.withClauses(clauses);
        }
        fields.computeIfPresent(field, (name, value) -> Plain.mapStrings(value, change));
    }

    /** The variables of {@code environment}, from the play down to the task. */
    Object environment() {
        List<Object> parts = Plain.list(scope.keywords().get("environment"));
        Map<String, Object> all = new LinkedHashMap<>();
        parts.forEach(part -> all.putAll(Plain.map(part)));
        all.replaceAll((name, value) -> value instanceof Boolean flag ? (flag ? "True" : "False") : value);
        if (parts.stream().allMatch(Map.class::isInstance)) {
            return all;
        }
        return parts.size() == 1 ? parts.get(0) : Expressions.applied(parts, "| combine");
    }

    /** Whether a failure lets the play go on: a boolean, or a template. */
    Object optional() {
        Object ignored = scope.keywords().getOrDefault("ignore_errors", false);
        Optional<String> expression = Expressions.whole(ignored);
        if (Plain.isNo(task.get("failed_when")) || expression.isEmpty()) {
            return Plain.isNo(task.get("failed_when")) || Plain.isYes(ignored);
        }
        return expression.get().equals("ansible_check_mode") ? (Object) false : ignored;
    }

    void addToModule() {
        state();
        switch (rule.name()) {
            case "file", "copy", "template", "get_url", "git", "stat", "slurp" -> new FileRules(this).apply();
            case "lineinfile", "blockinfile", "replace" -> new EditRules(this).apply();
            case "command", "shell", "assert", "fail", "uri", "wait_for", "apache2_module" ->
                new CommandRules(this).apply();
            case "apt", "apt_repository", "apt_key" -> new PackageRules(this).apply();
            default -> new SystemRules(this).apply();
        }
        Object changed = task.get("changed_when");
        GapException.throwIf(
                changed != null
                        && !Plain.isNo(changed)
                        && !(Plain.isYes(changed) && type().equals("command"))
                        && scope.keywords().containsKey("notify"),
                Messages.text("Translation.changedWhen"));
        refuse(
                items.isEmpty()
                        && question.isEmpty()
                        && scope.keywords().containsKey("notify")
                        && rule.name().equals("apt"),
                "'notify'");
        if (rule.name().matches("apt.*|get_url|git|uri|service")) {
            refuse(
                    Samples.of(environment(), scope).stream()
                            .flatMap(one -> Plain.map(one).keySet().stream())
                            .anyMatch(name -> name.matches("(?i).*proxy|GIT_.*|RUNLEVEL|SYSTEMD_.*|SSL_.*")
                                    || (rule.name().equals("apt")
                                            && task.has("environment")
                                            && !name.equals("DEBIAN_FRONTEND"))),
                    "'environment'");
        }
        items.forEach(this::complete);
        Registered.assign(this, question);
        items.forEach(module::add);
    }

    /** Adds the keywords of the task to an item, and finds its variables. */
    private void complete(DraftItem item) {
        if (!optional().equals(false)) {
            item.fields.put("optional", optional());
        }
        if (task.has("until")) {
            String until = String.join(" and ", Conditions.split(Plain.list(task.get("until"))));
            String status = item.type().equals("http")
                    ? "|\\.status\\s*==\\s*" + Pattern.quote(Plain.text(item.fields.getOrDefault("status", "200")))
                    : "";
            GapException.throwIf(
                    !until.matches(Pattern.quote(task.text("register")) + "(\\.rc\\s*==\\s*0" + status + ")"),
                    Messages.text("Translation.until", Messages.text("AnsibleTasks.retries")));
            item.fields.put("retries", task.values().getOrDefault("retries", 3));
            item.fields.putAll(task.has("delay") ? Map.of("delay", task.values().getOrDefault("delay", "")) : Map.of());
        }
        item.templates.addAll(
                item.fields.containsKey("template")
                                || Plain.strings(item.fields).anyMatch(text -> text.contains("{% include"))
                        ? sources.templates
                        : List.of());
        resolve(item);
        boolean secret = Plain.leaves(item.fields).anyMatch(Secret.class::isInstance)
                || samples(item.reads.stream()
                                .filter(one -> one.kind() != DraftVariable.Kind.FACT)
                                .map(one -> Expressions.printed(one.name() + " | default('')"))
                                .toList())
                        .stream()
                        .anyMatch(one -> one.contains(CompiledTexts.SECRET));
        GapException.throwIf(
                samples(scope.keywords().getOrDefault("no_log", false)).stream().anyMatch(Plain::isYes)
                        && !secret
                        && !item.type().matches(".*user|group|directory|authorized_key"),
                Messages.text("Translation.noLog"));
        GapException.throwIf(
                secret
                        && item.type().equals("file")
                        && !item.fields.containsKey("mode")
                        && (item.fields.containsKey("content") || item.fields.containsKey("template")),
                Messages.text("Translation.secretMode"));
    }

    /** Finds the variables of an item. */
    static void resolve(DraftItem item) {
        item.reads.addAll(item.scope.reads(item.fields));
        VariableResolver resolver = new VariableResolver(item.scope, List.of());
        item.templates.forEach(template -> item.reads.addAll(resolver.reads(
                template,
                template.names().stream()
                        .filter(name -> name.equals("item")
                                && item.scope.candidates(name).isEmpty())
                        .collect(Collectors.toSet()))));
        Set<String> twice = DraftVariable.ambiguous(item.allReads());
        List<DraftVariable> loops = item.scope.clauses().stream()
                .flatMap(clause -> Stream.ofNullable(clause.entry()))
                .toList();
        item.allReads().stream()
                .filter(one -> one.kind() == DraftVariable.Kind.ENTRY && !loops.contains(one))
                .forEach(one -> twice.add(one.name()));
        if (!loops.isEmpty() && !loops.get(loops.size() - 1).name().equals("item")) {
            // In suil, 'item' is always the entry of the innermost loop.
            DraftVariable inner = loops.get(loops.size() - 1);
            List<Object> inside = List.of(
                    item.fields,
                    item.scope.clauses().stream()
                            .dropWhile(clause -> !inner.equals(clause.entry()))
                            .skip(1)
                            .map(Clause::template)
                            .toList(),
                    item.allReads().stream()
                            .filter(one -> one.reads().contains(inner))
                            .map(DraftVariable::value)
                            .toList());
            Plain.concat(item.scope.texts().strings(inside), item.templates).stream()
                    .filter(text -> text.names().contains("item"))
                    .forEach(text -> twice.add("item"));
        }
        GapException.throwIf(!twice.isEmpty(), Messages.text("Translation.twoValues", String.join("', '", twice)));
    }
}
