package dev.suil.internal.importer.playbook;

import dev.suil.data.Secret;
import dev.suil.internal.support.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates the keywords that a task has or inherits, apart from conditions, loops and handlers. */
record TaskKeywords(AnsibleTask task, TaskScope scope) {

    void refuseUnsupported() {
        Map<String, Object> keywords = scope.keywords();
        GapException.throwIf(
                task.has("local_action")
                        || (keywords.containsKey("delegate_to")
                                && !task.module().matches("assert|fail"))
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

    /** Completes the items of a translation. */
    void apply(Translation translation) {
        Object changed = task.get("changed_when");
        GapException.throwIf(
                changed != null
                        && !Plain.isNo(changed)
                        && !(Plain.isYes(changed) && translation.type().equals("command"))
                        && scope.keywords().containsKey("notify"),
                Messages.text("Translation.changedWhen"));

        if (translation.rule.name().matches("apt.*|get_url|git|uri|service")) {
            translation.refuse(
                    Samples.of(environment(), scope).stream()
                            .flatMap(one -> Plain.map(one).keySet().stream())
                            .anyMatch(name -> name.matches("(?i).*proxy|GIT_.*|RUNLEVEL|SYSTEMD_.*|SSL_.*")
                                    || (translation.rule.name().equals("apt")
                                            && task.has("environment")
                                            && !name.equals("DEBIAN_FRONTEND"))),
                    "'environment'");
        }
        translation.items.forEach(item -> complete(item, translation.sources));
    }

    /** Adds the keywords of the task to an item, and finds its variables. */
    private void complete(DraftItem item, SourceCopies sources) {
        if (!optional().equals(false)) {
            item.fields.put("optional", optional());
        }
        if (task.has("retries") && !task.has("until")) {
            scope.play().draft.remark(PlaybookDraft.Remark.OLDER_ANSIBLE, task.place());
        }
        if (task.has("until") || task.has("retries")) {
            String until = String.join(" and ", Conditions.split(Plain.list(task.get("until"))));
            String status = item.type().equals("http")
                    ? "|\\.status\\s*==\\s*" + Pattern.quote(Plain.text(item.fields.getOrDefault("status", "200")))
                    : "";
            GapException.throwIf(
                    task.has("until")
                            && !until.matches(
                                    Pattern.quote(task.text("register")) + "(\\.rc\\s*==\\s*0" + status + ")"),
                    Messages.text("Translation.until", Messages.text("AnsibleTasks.retries")));
            item.fields.put("retries", task.values().getOrDefault("retries", 3));
            item.fields.putAll(task.has("delay") ? Map.of("delay", task.values().getOrDefault("delay", "")) : Map.of());
        }
        item.templates.addAll(
                item.fields.containsKey("template")
                                || Plain.strings(item.fields).anyMatch(text -> text.contains("{% include"))
                        ? sources.templates
                        : List.of());
        item.resolve();
        refuseExposure(item);
        Map<String, Object> printed = new LinkedHashMap<>(item.fields);
        // A mode is not printed, also where it is a word of the command that makes parent folders.
        Object mode = task.parameters().get("mode");
        printed.replaceAll((name, value) -> Plain.mapStrings(value, text -> text.equals(mode) ? "" : text));
        printed.entrySet()
                .removeIf(field -> field.getKey().endsWith("mode") || !Expressions.isComputed(field.getValue()));
        Samples.compare(List.of(printed, item.templates), List.copyOf(item.reads), item.scope, task);
        GapException.throwIf(
                item.type().equals("command") && Plain.isNo(task.get("failed_when")) && !item.notified.isEmpty(),
                Messages.text("TaskKeywords.failedNotifies"));
    }

    /** Refuses an item whose secret suil would show. */
    private void refuseExposure(DraftItem item) {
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
        item.hasSecret = secret;
    }

    private List<String> samples(Object value) {
        return Samples.texts(value, scope);
    }
}
