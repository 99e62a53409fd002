package dev.suil.internal.importing.roles;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.Ere;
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
        task.fields.remove("after", "EOF");
        task.fields.remove("before", "EOF");
        if (task.fields.remove("after", "BOF")) {
            task.fields.put("before", "BOF");
        }
        boolean rewrites = task.type().equals("replace") || Plain.mayBeYes(task.fields.get("backrefs"));
        if (rewrites) {
            replacement();
        }
        Stream.of("match", "after", "before").filter(task::has).forEach(field -> pattern(field, !rewrites));
        if (task.type().equals("line") && !rewrites) {
            line();
        } else if (task.type().equals("block") && !Boolean.TRUE.equals(task.fields.get("absent"))) {
            block();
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
        task.refuse(
                Expressions.isComputed(content) && task.samples(content).contains(""),
                Messages.text("EditRules.emptyBlock"));
    }
}
