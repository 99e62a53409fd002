package dev.suil.internal.importer.playbook;

import dev.suil.SuilException;
import dev.suil.data.Value;
import dev.suil.internal.importer.playbook.Assignment.Level;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Templates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows a list of tasks into its blocks and includes, and adds an item or a gap for each. */
final class TaskWalk {

    private static final Pattern CONTAINER = Pattern.compile("block|include|(include|import)_(tasks|role)");

    private final Roles roles;
    private final PlayState play;
    private final String name;
    private final boolean ofPlay;
    private @Nullable DraftModule current;

    /** @param role the module of a role; null for the tasks of a play, whose modules are called {@code name} */
    TaskWalk(Roles roles, String name, @Nullable DraftModule role) {
        this.roles = roles;
        this.play = roles.play;
        this.name = name;
        this.current = role;
        this.ofPlay = role == null;
    }

    DraftModule module() {
        if (current == null) {
            current = DraftModule.next(name, play, null);
        }
        return current;
    }

    /** The next task of the play starts another module. */
    void endModule() {
        if (current != null && current.items.isEmpty() && !current.dependsOnSystem) {
            play.modules.remove(current);
        }
        current = null;
    }

    void tasks(List<Value> tasks, Path file, TaskScope around) {
        for (Value value : tasks) {
            AnsibleTask task = AnsibleTask.of(value, file, around.files());
            roles.count(task);
            if (!Conditions.isNeverRun(task, play.draft)) {
                task(task, around);
            }
        }
    }

    private void task(AnsibleTask task, TaskScope around) {
        boolean dynamic = task.module().matches("include_(tasks|role)");
        TaskScope scope = around.with(Assignment.all(
                ProjectFiles.entries(task.entries().get("vars")),
                dynamic ? Level.PARAMETER : Level.TASK,
                around.files()));
        scope = dynamic ? scope : scope.inheriting(task.values());
        if (!CONTAINER.matcher(task.module()).matches()) {
            attempt(task, scope, inside -> action(task, inside));
            return;
        }
        List<TaskScope> entered = new ArrayList<>();
        if (!attempt(task, scope, entered::add)) {
            // Its tasks are still drafted, for the person who closes the gap.
            GapException unknown = new GapException(Messages.text("TaskWalk.loopIsGap"));
            entered.add(scope.now()
                    .with(Clause.NEVER)
                    .withKeyword("when", List.of())
                    .with(
                            task.loop().isEmpty()
                                    ? List.of()
                                    : List.of(new Assignment(Conditions.loopVariable(task), Level.BUILT_IN, unknown))));
        }
        for (TaskScope inside : entered) {
            try {
                // Ansible asks the conditions of a block again for each of its tasks.
                container(
                        task,
                        dynamic || inside.clauses().contains(Clause.NEVER)
                                ? inside
                                : inside.withKeyword("when", Conditions.all(task, scope)));
            } catch (GapException e) {
                module().gap(task, inside, e.reason());
            }
        }
    }

    /**
     * Runs {@code action} inside the conditions and the loop of a task, unless it is for another system. Conditions about
     * registered results stay in the keyword {@code when}. Returns false for a gap.
     */
    boolean attempt(AnsibleTask task, TaskScope around, Consumer<TaskScope> action) {
        TaskScope scope = around.now().in(module().use);
        List<String> conditions = new ArrayList<>();
        try {
            conditions.addAll(Conditions.all(task, scope));
            if (isForOtherSystem(task, conditions)) {
                return true;
            }
            module().tasks.addAll(task.has("block") ? List.of() : List.of(task.place()));
            List<String> ofResults = new ArrayList<>();
            Optional<String> loop = task.loop()
                    .filter(any -> !task.module().startsWith("include") || !IncludedFiles.isFirstFound(task));
            for (String condition : conditions) {
                Set<String> names = scope.texts().names(Expressions.printed(condition));
                if (loop.isPresent() && !isKnownOutside(names, task, scope)) {
                    Clause list = Conditions.loop(loop.get(), task, scope, module());
                    scope = scope.with(Conditions.skippedWithoutList(list, condition, scope));
                    loop = Optional.empty();
                }
                if (names.stream().map(scope::registered).anyMatch(Optional::isPresent)) {
                    ofResults.add(condition);
                } else {
                    scope = scope.with(Conditions.clause(condition, scope, module(), task));
                }
            }
            scope = loop.isPresent() ? scope.with(Conditions.loop(loop.get(), task, scope, module())) : scope;
            play.draft.requireAccepted(task, scope);
            action.accept(scope.withKeyword("when", ofResults));
            return true;
        } catch (GapException e) {
            gap(task, narrowed(scope, conditions, task), e.reason());
        } catch (SuilException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            gap(task, scope, Messages.text("TaskWalk.failed", e));
        }
        return false;
    }

    /** Adds the conditions of a gap that can be translated, so that it blocks only the nodes that need the task. */
    private TaskScope narrowed(TaskScope around, List<String> conditions, AnsibleTask task) {
        TaskScope scope = around;
        for (String condition : conditions) {
            try {
                Set<String> names = scope.texts().names(Expressions.printed(condition));
                if (names.stream().map(scope::registered).noneMatch(Optional::isPresent)
                        && isKnownOutside(names, task, scope)) {
                    scope = scope.with(Conditions.clause(condition, scope, module(), task));
                }
            } catch (GapException e) {
                // The gap holds without it.
            }
        }
        return scope;
    }

    /** Whether these variables have the same values before the loop of a task as inside it. */
    private static boolean isKnownOutside(Set<String> names, AnsibleTask task, TaskScope scope) {
        TaskScope outside = scope.with(
                List.of(new Assignment(Conditions.loopVariable(task), Level.BUILT_IN, new GapException(""))));
        try {
            names.stream()
                    .filter(one -> !Templates.supplies(one))
                    .forEach(one -> DraftVariable.complete(outside.reads(Expressions.printed(one))));
            return true;
        } catch (GapException e) {
            return false;
        }
    }

    /** Also removes the conditions that hold on all systems of the draft. */
    private boolean isForOtherSystem(AnsibleTask task, List<String> conditions) {
        for (String condition : List.copyOf(conditions)) {
            Optional<Boolean> constant = play.draft.systems.constant(condition, play.draft.texts);
            boolean ofSystem = condition.matches("(?s).*ansible_(?!check_mode|version).*");
            module().dependsOnSystem |= constant.isPresent() && ofSystem;
            if (constant.equals(Optional.of(false))) {
                play.draft.remark(
                        ofSystem ? PlaybookDraft.Remark.OTHER_SYSTEM : PlaybookDraft.Remark.NOT_RUN, task.place());
                return true;
            }
            constant.ifPresent(always -> conditions.remove(condition));
        }
        return false;
    }

    private void gap(AnsibleTask task, TaskScope scope, String reason) {
        if (task.module().equals("debug") && !task.has("notify")) {
            return; // it only prints
        }
        module().gap(
                        task,
                        scope,
                        CONTAINER.matcher(task.module()).matches()
                                ? Messages.text("TaskWalk.switchedOff", reason)
                                : reason);
        module().keepVariables(
                        Plain.strings(task.values())
                                        .flatMap(text ->
                                                Expressions.TAG.matcher(text).results())
                                        .map(MatchResult::group)
                                        .toList()
                                + " " + task.get("when"),
                        scope);
        play.assigned.addAll(
                task.get("register") instanceof String ? List.of(Registered.opaque(task, List.of())) : List.of());
        List<String> unset = new ArrayList<>();
        // The nodes that pass a gap keep their values.
        boolean blocks = module().items.get(module().items.size() - 1).blocking;
        try {
            unset.addAll(
                    blocks && task.module().equals("set_fact")
                            ? task.parameters().keySet()
                            : Set.of());
        } catch (GapException e) {
            // Its names are unknown too.
        }
        unset.forEach(variable -> play.assigned.add(new Assignment(
                variable,
                Level.FACT,
                new GapException(Messages.text(
                        "TaskWalk.fromGap",
                        variable,
                        task.place().file() + ":" + task.place().line())))));
    }

    private void container(AnsibleTask task, TaskScope scope) {
        if (task.has("block")) {
            block(task, scope);
            return;
        }
        Map<String, Object> parameters = task.parameters();
        Map<String, Object> applied = Plain.map(parameters.remove("apply"));
        GapException.throwIf(
                applied.containsKey("when") || applied.containsKey("vars"), Messages.text("TaskWalk.apply"));
        TaskScope inside = scope.through(task).inheriting(applied);
        if (task.module().endsWith("_role")) {
            role(task, parameters, inside);
            return;
        }
        Object file = Stream.of("file", AnsibleTask.FREE_FORM)
                .flatMap(key -> Stream.ofNullable(parameters.remove(key)))
                .findFirst()
                .orElse("");
        IncludedFiles found = IncludedFiles.named(file, "tasks", task, scope);
        found.requireFile(task, scope, module());
        found.distinct()
                .forEach(one -> tasks(
                        scope.files().items(one),
                        one,
                        found.where(one::equals, inside).with(Assignment.all(parameters, Level.PARAMETER))));
    }

    private void block(AnsibleTask task, TaskScope scope) {
        tasks(ProjectFiles.items(task.entries().get("block")), task.file(), scope);
        for (String key : task.entries().keys()) {
            GapException.throwIf(
                    !key.matches("block|rescue|always") && !AnsibleTask.isKeyword(key),
                    Messages.text("TaskWalk.blockKey", key));
        }
        for (String part : List.of("rescue", "always")) {
            List<AnsibleTask> tasks = ProjectFiles.items(task.entries().get(part)).stream()
                    .map(one -> AnsibleTask.of(one, task.file(), scope.files()))
                    .toList();
            boolean onlyReports = AnsibleTask.onlyReport(tasks, part.equals("rescue"));

            if (!onlyReports) {
                tasks.forEach(one -> module().gap(one, scope, Messages.text("TaskWalk.rescue", part)));
            }
        }
    }

    private void role(AnsibleTask task, Map<String, Object> parameters, TaskScope scope) {
        String role = Plain.text(parameters.getOrDefault("name", parameters.get("role")));
        GapException.throwIf(
                Expressions.isComputed(Plain.mapStrings(parameters, scope::localPath)),
                Messages.text("TaskWalk.computedRole"));
        Roles.Use use = new Roles.Use(role, task, List.of(), parameters, true);
        boolean separate = ofPlay && scope.clauses().stream().noneMatch(Clause::isLoop);
        if (separate) {
            endModule();
            roles.start(use, scope);
        } else {
            roles.include(use, scope, module());
        }
        if (task.module().equals("import_role") || Plain.isYes(parameters.get("public"))) {
            scope.play().exported.addAll(roles.exported(use, scope));
        }
    }

    private void action(AnsibleTask task, TaskScope scope) {
        GapException.throwIf(
                task.has("notify") && task.has("changed_when") && task.module().matches("debug|set_fact"),
                Messages.text("Translation.changedWhen"));
        switch (task.module()) {
            case "debug", "setup", "gather_facts", "ping", "wait_for_connection" -> {}
            case "set_fact" -> setFacts(task, withResults(task, scope));
            case "include_vars" -> includeVariables(task, withResults(task, scope));
            case "meta" -> {
                String what = Plain.text(task.parameters().get(AnsibleTask.FREE_FORM));
                GapException.throwIf(
                        !what.matches("flush_handlers|noop|reset_connection"), Messages.text("TaskWalk.meta", what));
                if (what.equals("flush_handlers")) {
                    module().items.add(PlayHandlers.flush(task, withResults(task, scope)));
                }
            }
            case "apt" -> {
                // suil updates the index when it needs it, so the reason for an update does not matter.
                boolean onlyIndex = Set.of("update_cache", "cache_valid_time")
                        .containsAll(task.parameters().keySet());
                if (onlyIndex || !play.handlers.defineIfChanged(task, scope, module())) {
                    new Translation(task, onlyIndex ? scope.withKeyword("when", List.of()) : scope, module())
                            .addToModule();
                }
            }
            default -> {
                if (!play.handlers.defineIfChanged(task, scope, module())) {
                    new Translation(task, scope, module()).addToModule();
                }
            }
        }
    }

    private TaskScope withResults(AnsibleTask task, TaskScope around) {
        TaskScope scope = around;
        for (Object condition : Plain.list(around.keywords().get("when"))) {
            scope = scope.with(Conditions.clause(condition.toString(), scope, module(), task));
        }
        return scope;
    }

    private void setFacts(AnsibleTask task, TaskScope scope) {
        Map<String, Object> values = task.parameters();
        values.remove("cacheable");
        GapException.throwIf(
                task.loop().isPresent()
                        || Expressions.isComputed(values.keySet())
                        || values.containsKey(AnsibleTask.FREE_FORM)
                        || Stream.of("run_once", "delegate_facts")
                                .map(scope.keywords()::get)
                                .anyMatch(Plain::mayBeYes),
                Messages.text("TaskWalk.factInLoop"));
        List<Assignment> all = values.entrySet().stream()
                .map(one -> new Assignment(one.getKey(), Level.FACT, one.getValue(), null, scope))
                .toList();
        values.keySet()
                .forEach(variable -> DraftVariable.complete(
                        List.of(new VariableResolver(scope.with(all), List.of()).resolve(variable))));
        if (values.keySet().stream()
                .flatMap(variable -> Samples.of(Expressions.printed(variable), scope.with(all)).stream())
                .anyMatch(one -> one instanceof String word && word.matches("(?i)yes|no|true|false"))) {
            play.draft.remark(PlaybookDraft.Remark.OLDER_ANSIBLE, task.place()); // it makes a boolean of such a word
        }
        play.assigned.addAll(all);
    }

    private void includeVariables(AnsibleTask task, TaskScope scope) {
        Map<String, Object> parameters = task.parameters();
        Object file = parameters.getOrDefault("file", parameters.getOrDefault(AnsibleTask.FREE_FORM, ""));
        GapException.throwIf(parameters.size() != 1 || file.equals(""), Messages.text("TaskWalk.includeVars"));
        IncludedFiles found = IncludedFiles.named(file, "vars", task, scope);
        found.requireFile(task, scope, module());
        play.assigned.addAll(found.variables(Level.INCLUDED, scope));
    }
}
