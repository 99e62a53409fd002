package dev.suil.internal.importer.playbook;

import dev.suil.internal.module.yaml.AnsibleRule;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Turns one task into items. Its {@link AnsibleRule} renames the parameters. {@link FileRules}, {@link EditRules},
 * {@link CommandRules} and {@link SystemRules} then write out where the two tools differ.
 */
final class Translation {

    /** The types whose result depends on the user. The others need root, in Ansible too. */
    private static final String OF_USER = "file|directory|link|line|block|replace|command|git|archive";

    final AnsibleTask task;
    final DraftModule module;
    final AnsibleRule rule;
    final Map<String, Object> fields = new LinkedHashMap<>();
    final List<DraftItem> items = new ArrayList<>();

    /** Its conditions about registered results, which a rule can turn into fields. */
    final List<String> ofResults;

    /** The parameters that today's data does not use, each with the condition under which other data would. */
    final Map<String, String> dropped = new LinkedHashMap<>();

    final SourceCopies sources;
    private final Map<String, Object> question = new LinkedHashMap<>();

    /** The names of assertions, each with the condition under which it fails. */
    private final Map<String, String> checks = new LinkedHashMap<>();

    private TaskScope scope;

    Translation(AnsibleTask task, TaskScope scope, DraftModule module) {
        this.task = task;
        this.scope = scope;
        this.module = module;
        this.ofResults =
                new ArrayList<>(Plain.strings(scope.keywords().get("when")).toList());
        this.sources = new SourceCopies(task, scope, module);
        keywords().refuseUnsupported();
        Map<String, Object> parameters = task.parameters();
        this.rule = AnsibleRule.of(task.module())
                .orElseThrow(() -> new GapException(Messages.text("Translation.noType", task.module())));
        GapException.throwIf(rule.type().isEmpty(), Messages.text("Translation.byHand", task.module(), advice()));
        new TaskParameters(this, rule, fields, scope).read(parameters);
    }

    static String ready(String module) {
        return Messages.text("Translation.ready", module);
    }

    private String advice() {
        return rule.hint()
                        .filter(any -> !task.parameters().containsKey("upgrade"))
                        .orElseGet(() -> Messages.text(
                                "Translation.seeHelp",
                                task.parameters().containsKey("upgrade")
                                        ? "upgrade"
                                        : rule.type().orElse("command")))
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

    TaskScope scope() {
        return scope;
    }

    TaskKeywords keywords() {
        return new TaskKeywords(task, scope);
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
        if (type.matches(OF_USER)
                && !rule.name().matches("apt.*|cron|deb.*|postgresql_privs")
                && !user().equals(TaskUser.ROOT)) {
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

    /** Lets its items read a fact. Returns the expression for it. */
    String fact(String name, Map<String, Object> asked) {
        String fact = "facts." + name;
        List<DraftVariable> reads = DraftVariable.complete(scope.reads(asked));
        GapException.throwIf(DraftVariable.any(reads, DraftVariable.Kind.ENTRY), Messages.text("Registered.loop"));
        scope = scope.with(List.of(new Assignment(
                fact, Assignment.Level.FACT, new DraftVariable(fact, DraftVariable.Kind.FACT, asked, reads))));
        return fact;
    }

    void remark(PlaybookDraft.Remark kind) {
        scope.play().draft.remark(kind, task.place());
    }

    /** Adds a check of a computed {@code state}, because its fields take any other word for the usual state. */
    void requireState(String state, Collection<String> known, boolean mayBeEmpty) {
        String value = Expressions.operand(Expressions.of(state));
        checks.put(
                Messages.text(
                        "Translation.state", Expressions.of(state).replaceAll("\\s+", " "), String.join(", ", known)),
                (mayBeEmpty ? value + " and " : "") + value + " not in " + Expressions.of(List.copyOf(known)));
    }

    void noteOlderAnsible(boolean differs) {
        if (differs) {
            remark(PlaybookDraft.Remark.OLDER_ANSIBLE);
        }
    }

    /** Lets its items read a template as a variable of their own. Returns the name. */
    String variable(String name, Object value) {
        scope = scope.with(List.of(new Assignment(name, Assignment.Level.PARAMETER, value)));
        return name;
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
                && dropped.isEmpty()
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

    void addToModule() {
        new TaskParameters(this, rule, fields, scope).state();
        switch (rule.name()) {
            case "file", "copy", "template", "get_url", "git", "stat", "slurp" -> new FileRules(this).apply();
            case "lineinfile", "blockinfile", "replace", "ini_file" -> new EditRules(this).apply();
            case "unarchive" -> new ArchiveRules(this).apply();
            case "postgresql_privs" -> new GrantRules(this).apply();
            case "command", "shell", "assert", "fail", "uri", "wait_for", "apache2_module" ->
                new CommandRules(this).apply();
            case "apt", "debconf" -> new PackageRules(this).apply();
            case "apt_repository", "apt_key", "deb822_repository" -> new RepositoryRules(this).apply();
            default -> new SystemRules(this).apply();
        }
        refuse(
                items.isEmpty()
                        && scope.keywords().containsKey("notify")
                        && rule.name().equals("apt"),
                "'notify'");
        keywords().apply(this);
        Registered.assign(this, question);
        if (!dropped.isEmpty()) {
            DraftItem check = add(
                    "assert",
                    Messages.text("Translation.dropped", task.module(), String.join(" or ", dropped.keySet())),
                    Plain.fields("that", false, "message", Messages.text("Translation.droppedHint")),
                    String.join(" or ", dropped.values()));
            check.notified.clear();
            check.resolve();
        }
        checks.forEach((name, fails) -> {
            DraftItem check = add("assert", Expressions.escaped(name), Plain.fields("that", false), fails);
            check.notified.clear();
            check.resolve();
        });
        items.forEach(module::add);
    }
}
