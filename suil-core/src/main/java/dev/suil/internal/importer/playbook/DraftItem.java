package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.SshdFiles;
import dev.suil.internal.types.file.IgnoredNames;
import dev.suil.internal.types.service.UnitFiles;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An item or a handler of a draft, with the task that it comes from. */
final class DraftItem {

    final AnsibleTask task;
    TaskScope scope;
    final Map<String, Object> fields;

    /** What its fields and templates need. */
    final Set<DraftVariable> reads = new LinkedHashSet<>();

    final List<CompiledTexts.Parsed> templates = new ArrayList<>();

    /** The names that it has on the hosts, such as paths. */
    final List<String> subjects = new ArrayList<>();

    /** The names and topics of the handlers that it notifies. */
    final List<String> notified = new ArrayList<>();

    /** Why it is a gap; empty if it is none. */
    final String reason;

    /** Whether it is a gap that the data of a host reaches. */
    boolean blocking;

    /** Whether it only makes a missing folder for the next item, so that it is right on any node. */
    boolean implied;

    boolean hasSecret;

    /** A comment beside it; empty for none. */
    String remark = "";

    DraftItem(AnsibleTask task, TaskScope scope, Map<String, Object> fields, String reason) {
        this.task = task;
        this.scope = scope;
        this.fields = fields;
        this.reason = reason;
    }

    /** Identifies a task in each draft. */
    static List<Origin> key(AnsibleTask task, TaskScope scope) {
        return Plain.concat(scope.includes(), List.of(task.place()));
    }

    List<Origin> key() {
        return key(task, scope);
    }

    boolean isGap() {
        return !reason.isEmpty();
    }

    String type() {
        return fields.keySet().iterator().next();
    }

    /** Adds the comments that let suil apply what Ansible would apply, although it may have no effect. */
    List<String> withMeantNames(List<String> lines) {
        String comment = meantNames()
                .distinct()
                .map(name -> DraftYaml.comment(" ", "not a typo: " + name))
                .collect(Collectors.joining("", remark.isEmpty() ? "" : DraftYaml.comment(" ", remark), ""));
        Pattern start = Pattern.compile("[ -]*(\\{.*|" + Pattern.quote(type()) + ":.*)");
        List<String> all = new ArrayList<>(lines);
        IntStream.range(0, all.size())
                .filter(at -> start.matcher(all.get(at)).matches())
                .findFirst()
                .ifPresent(at -> all.set(at, all.get(at) + comment));
        return all;
    }

    private Stream<String> meantNames() {
        if (isGap() || Boolean.TRUE.equals(fields.get("absent"))) {
            return Stream.empty();
        }
        return switch (type()) {
            case "file", "link", "line", "block", "replace" ->
                subjects.stream()
                        .filter(path -> IgnoredNames.reason(path, "debian") != null
                                || hasSecret && UnitFiles.isShownToAll(path)
                                || SshdFiles.has(path)
                                        && Stream.of("text", "content", "template", "source")
                                                .anyMatch(fields::containsKey))
                        .map(path -> path.substring(path.lastIndexOf('/') + 1));
            case "mount" -> Boolean.TRUE.equals(fields.get("mounted")) ? Stream.empty() : subjects.stream();
            case "user" -> fields.containsKey("home") ? Stream.of("home") : Stream.empty();
            default -> Stream.empty();
        };
    }

    /** Also what its conditions and loops need. */
    List<DraftVariable> allReads() {
        return Plain.concat(Clause.reads(scope.clauses()), reads);
    }

    /** Finds its variables. */
    void resolve() {
        reads.addAll(scope.reads(fields));
        VariableResolver resolver = new VariableResolver(scope, List.of());
        templates.forEach(template -> reads.addAll(resolver.reads(
                template,
                template.names().stream()
                        .filter(name ->
                                name.equals("item") && scope.candidates(name).isEmpty())
                        .collect(Collectors.toSet()))));
        Set<String> twice = DraftVariable.ambiguous(allReads());
        List<DraftVariable> loops = scope.clauses().stream()
                .flatMap(clause -> Stream.ofNullable(clause.entry()))
                .toList();
        allReads().stream()
                .filter(one -> one.kind() == DraftVariable.Kind.ENTRY && !loops.contains(one))
                .forEach(one -> twice.add(one.name()));
        if (!loops.isEmpty() && !loops.get(loops.size() - 1).name().equals("item")) {
            // In suil, 'item' is always the entry of the innermost loop.
            DraftVariable inner = loops.get(loops.size() - 1);
            List<Object> inside = List.of(
                    fields,
                    scope.clauses().stream()
                            .dropWhile(clause -> !inner.equals(clause.entry()))
                            .skip(1)
                            .map(Clause::template)
                            .toList(),
                    allReads().stream()
                            .filter(one -> one.reads().contains(inner))
                            .map(DraftVariable::value)
                            .toList());
            Plain.concat(scope.texts().strings(inside), templates).stream()
                    .filter(text -> text.names().contains("item"))
                    .forEach(text -> twice.add("item"));
        }
        GapException.throwIf(!twice.isEmpty(), Messages.text("Translation.twoValues", String.join("', '", twice)));
    }

    /** Makes it an item that only prepares the next one. */
    void imply() {
        implied = true;
        notified.clear();
    }

    void reject(String why) {
        scope.play().draft.reject(this, why);
    }
}
