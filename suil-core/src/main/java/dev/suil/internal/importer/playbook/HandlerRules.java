package dev.suil.internal.importer.playbook;

import dev.suil.internal.importer.playbook.PlayHandlers.Action;
import dev.suil.internal.module.yaml.AnsibleRule;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Translates one handler. In suil it is built in, or a command. */
final class HandlerRules {

    static final String RELOAD_UNITS = "systemctl daemon-reload";

    private final AnsibleTask source;
    private final DraftModule module;
    private final List<Action> actions = new ArrayList<>();
    private TaskScope scope;

    HandlerRules(AnsibleTask source, TaskScope scope, DraftModule module) {
        this.source = source;
        this.scope = scope;
        this.module = module;
    }

    List<Action> actions() {
        for (String condition : Conditions.all(source, scope)) {
            Optional<Boolean> constant = scope.play().draft.systems.constant(condition, scope.texts());
            module.dependsOnSystem |= constant.isPresent() && !condition.contains("check_mode");
            if (constant.equals(Optional.of(false))) {
                return List.of();
            }
            scope = constant.isPresent() ? scope : scope.with(Conditions.clause(condition, scope, module, source));
        }
        GapException.throwIf(
                source.loop().isPresent()
                        || source.has("until")
                        || scope.clauses().stream().anyMatch(Clause::isLoop),
                Messages.text("HandlerRules.loop"));
        GapException.throwIf(
                source.has("notify")
                        && (source.has("when")
                                || (source.has("changed_when") && !(source.get("changed_when") instanceof Boolean))),
                Messages.text("HandlerRules.chain"));
        switch (AnsibleRule.of(source.module()).map(AnsibleRule::name).orElse("")) {
            case "debug" -> {}
            case "reboot" -> add("reboot", true, Plain.fields("command", "reboot"), List.of());
            case "service" -> service(new Translation(source, scope, module));
            case "command", "shell" -> command(new Translation(source, scope, module));
            default -> {
                GapException.throwIf(
                        !source.module().equals("apt")
                                || !source.parameters().keySet().equals(Set.of("update_cache")),
                        Messages.text("HandlerRules.type", source.module()));
                add(name("update the index"), false, Plain.fields("command", "apt-get update"), List.of());
            }
        }
        return actions;
    }

    private String name(String otherwise) {
        return source.has("name")
                ? source.text("name")
                : Plain.strings(source.get("listen")).findFirst().orElse(otherwise);
    }

    private void add(String name, boolean builtIn, Map<String, Object> fields, List<String> subjects) {
        String condition = Clause.all(scope.clauses());
        DraftItem definition = new DraftItem(source, scope, fields, "");
        definition.resolve();
        DraftVariable.complete(definition.allReads());
        definition.reads.addAll(Clause.reads(scope.clauses()));
        definition.subjects.addAll(subjects);
        fields.putAll(condition.isEmpty() ? Map.of() : Map.of("when", condition));
        actions.add(new Action(name, condition, builtIn, definition));
    }

    private void command(Translation task) {
        new CommandRules(task).prepare();
        task.refuse(
                task.has("creates")
                        || task.has("removes")
                        || Expressions.isComputed(task.keywords().optional()),
                Messages.text("HandlerRules.options"));
        Object command = Objects.requireNonNull(task.fields.remove("command"));
        Map<String, Object> fields = Plain.fields(
                "command",
                task.keywords().optional().equals(true) ? "(" + CommandRules.line(command) + ") || true" : command);
        fields.putAll(task.fields);
        fields.putAll(task.user().equals(TaskUser.ROOT) ? Map.of() : Map.of("as", task.user()));
        add(
                name("run " + CommandRules.line(command).split("\\s", 2)[0]),
                false,
                fields,
                task.samples(List.of(command, task.text("chdir"))));
    }

    private void service(Translation task) {
        String service = task.text("service");
        String state = task.text("state");
        List<String> states = task.samples(state);
        boolean builtIn = !states.isEmpty() && states.stream().allMatch(one -> one.matches("restarted|reloaded"));
        task.refuse(
                task.has("masked")
                        || Expressions.isComputed(task.text("enabled"))
                        || (!builtIn && !state.matches("|started|stopped")),
                Messages.text("HandlerRules.options"));
        if (Plain.mayBeYes(task.fields.get("daemon_reload"))
                && (state.isEmpty()
                        || module.items.stream().anyMatch(item -> item.type().matches("command|git")))) {
            add("reload units", false, Plain.fields("command", RELOAD_UNITS), List.of());
        }
        if (task.has("enabled")) {
            systemctl(Plain.isYes(task.text("enabled")) ? "enable" : "disable", service, task, false);
        }
        if (!state.isEmpty()) {
            systemctl(
                    Expressions.isComputed(state)
                            ? Expressions.applied(state, "| replace('ed', '')")
                            : state.replaceFirst("p?ed$", ""),
                    service,
                    task,
                    builtIn);
        }
    }

    private void systemctl(String verb, String service, Translation task, boolean builtIn) {
        List<String> command = List.of("systemctl", verb.equals("reload") ? "reload-or-restart" : verb, service);
        boolean strict = task.keywords().optional().equals(false);
        add(
                verb + " " + service,
                builtIn && strict,
                Plain.fields("command", strict ? command : CommandRules.line(command) + " || true"),
                task.samples(service));
    }
}
