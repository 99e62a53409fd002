package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.Ere;
import dev.suil.internal.types.edit.SshdFiles;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Translates the tasks that change a part of a file. */
record EditRules(Translation task) {

    void apply() {
        FileRules files = new FileRules(task);
        files.mode("mode");
        String path = files.path(task.take(task.type()));
        Map<String, Object> attributes = task.takeAll("owner", "group", "mode");
        if (task.rule.name().equals("ini_file")) {
            option();
        }
        task.fields.remove("after", "EOF");
        task.fields.remove("before", "EOF");
        if (task.fields.remove("after", "BOF")) {
            task.fields.put("before", "BOF");
        }
        boolean rewrites = task.type().equals("replace") || Plain.mayBeYes(task.fields.get("backrefs"));
        if (rewrites) {
            replacement();
        }
        Stream.of("match", "after", "before")
                .filter(field -> task.has(field) && !task.rule.name().equals("ini_file"))
                .forEach(field -> pattern(field, !rewrites));
        if (task.type().equals("line") && !rewrites) {
            line();
        } else if (task.type().equals("block") && !Boolean.TRUE.equals(task.fields.get("absent"))) {
            block();
        }
        if (!rewrites && !Boolean.TRUE.equals(task.fields.get("absent"))) {
            placeLikeAnsible(path);
        }
        if (Plain.isYes(task.fields.get("create"))) {
            files.ensureFolder(FileRules.parent(path), Map.of());
        }
        files.remember(task.add(task.type(), path, task.fields));
        if (!attributes.isEmpty()) {
            task.refuse(Boolean.TRUE.equals(task.fields.get("absent")), Messages.text("EditRules.removalWithMode"));
            task.add("file", path, attributes);
        }
    }

    /** Ansible sets the last match, whatever the others say, and adds lines at the end, even under a {@code Match}. */
    private void placeLikeAnsible(String path) {
        if (task.rule.name().equals("lineinfile") && (task.has("match") || task.has("search_string"))) {
            task.fields.putIfAbsent("firstmatch", false);
        }
        if (!task.has("after")
                && !task.has("before")
                && task.samples(path).stream().anyMatch(SshdFiles::has)) {
            task.fields.put("after", Anchor.BOTTOM);
        }
    }

    /** Turns an option of an INI file into the fields of {@code lineinfile}. Ansible also takes the place of a comment with it. */
    private void option() {
        String option = task.take("option");
        Object value = task.fields.remove("value");
        Map<String, Object> flags = task.takeAll("no_extra_spaces", "modify_inactive_option");
        Object absent = task.fields.get("absent");
        task.refuse(
                option.isEmpty()
                        || task.samples(task.text("section")).contains("")
                        || (value == null && !Boolean.TRUE.equals(absent))
                        || Expressions.isComputed(flags),
                Messages.text("EditRules.noOption"));
        String comment = Plain.isNo(flags.get("modify_inactive_option")) || Boolean.TRUE.equals(absent)
                ? ""
                : absent == null
                        ? "[#;]?"
                        : Expressions.printed("'' if " + Expressions.operand(Expressions.of(absent)) + " else '[#;]?'");
        task.fields.put("match", "^" + comment + "[[:blank:]]*" + PosixPatterns.literal(option) + "[[:blank:]]*(=|$)");
        if (value != null) {
            String text = value instanceof Boolean flag ? (flag ? "True" : "False") : Plain.text(value);
            task.fields.put("text", option + (Plain.isYes(flags.get("no_extra_spaces")) ? "=" : " = ") + text);
        }
    }

    private void pattern(String field, boolean onlyFinds) {
        task.changeInLoop(field, pattern -> PosixPatterns.of(pattern, onlyFinds));
        // What a variable brings in is not rewritten. The type refuses most of it, but not an escape in brackets.
        task.refuse(
                Expressions.isComputed(task.text(field))
                        && task.samples(task.text(field)).stream()
                                .anyMatch(one -> one.matches(".*(?<!\\\\)\\[[^]]*\\\\.*|EOF")),
                Messages.text("EditRules.patternInVariable"));
    }

    private void replacement() {
        task.fields.keySet().removeAll(Set.of("after", "before", "create"));
        task.refuse(
                task.samples(task.text("match")).stream()
                        .anyMatch(one -> task.type().equals("replace")
                                && one.matches("\\^?\\(?\\\\s[*+].*|.*(\\\\s|\\[\\^[^]]*])[*+]\\)?\\$?")),
                Messages.text("EditRules.overLines"));
        task.changeInLoop(
                "text",
                text -> Expressions.withoutTags(
                                text,
                                masked -> List.of(masked.replaceAll("(?<!\\\\)\\\\g<([1-9])>", "\\\\$1")
                                        .replaceAll("(?<!\\\\)\\\\t", "\t")
                                        .replaceAll("(?<!\\\\)\\\\n", "\n")))
                        .get(0));
        task.refuse(
                task.samples(task.text("text")).stream().anyMatch(one -> one.matches("(?s).*\\\\[\\\\0a-zA-Z].*")),
                Messages.text("EditRules.escapes"));
    }

    private void line() {
        Object absent = task.fields.get("absent");
        String search = task.has("match") ? "match" : "search_string";
        if (!task.has(search) || !(task.fields.get("text") instanceof String text)) {
            return;
        } else if (Boolean.TRUE.equals(absent)) {
            task.fields.remove("text");
            return;
        }
        // suil finds its own line by the pattern. Ansible looks for that line if the pattern finds none.
        if (task.has("match")
                && Samples.of(List.of(task.text("match"), text), task.scope()).stream()
                        .map(Plain::list)
                        .anyMatch(pair -> !finds(Plain.text(pair.get(0)), Plain.text(pair.get(1))))) {
            task.refuse(absent != null, Messages.text("EditRules.otherLine"));
            task.fields.put("match", task.text("match") + "|^" + PosixPatterns.literal(text) + "$");
        }
        if (absent != null) {
            task.fields.put(
                    "text", Expressions.printed("none if " + Expressions.of(absent) + " else " + Expressions.of(text)));
        }
    }

    private static boolean finds(String pattern, String line) {
        try {
            return Ere.compile("match", pattern).matcher(line).find();
        } catch (ResourceType.BadResource e) {
            return true; // the check of the draft reports it
        }
    }

    /** Ansible removes a block without content. */
    private void block() {
        Object content = task.fields.getOrDefault("content", "");
        if (content.equals("")) {
            task.fields.keySet().retainAll(Set.of("marker", "validate"));
            task.fields.put("absent", true);
        }
        if (content instanceof String text && mayBeEmpty(text)) {
            // A variable holds the text, because only a whole expression can be tested.
            String empty = "not "
                    + (Expressions.whole(text).isPresent()
                            ? Expressions.operand(Expressions.of(text))
                            : task.variable("block_content", text));
            task.fields.computeIfPresent(
                    "content", (key, own) -> Expressions.whole(text).isPresent() ? own : "{{ block_content }}");
            task.fields.merge(
                    "absent", Expressions.printed(empty), (own, any) -> Expressions.applied(own, "or " + empty));
        }
    }

    /** Whether all text of a template is printed by expressions, or stands inside statements. */
    private static boolean mayBeEmpty(String text) {
        return Expressions.isComputed(text)
                && !text.startsWith("{% include")
                && (Expressions.TAG.matcher(text).replaceAll("").isEmpty()
                        || text.strip().matches("(?s)\\{%.*%}"));
    }
}
