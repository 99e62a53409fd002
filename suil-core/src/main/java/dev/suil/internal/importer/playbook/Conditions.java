package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the conditions and the loop of a task. */
final class Conditions {

    private Conditions() {}

    /** Whether Ansible runs it only if the command line names one of its tags. */
    static boolean hasTagNever(AnsibleTask task) {
        List<String> tags = Plain.strings(task.get("tags"))
                .flatMap(one -> Stream.of(one.split("\\s*,\\s*")))
                .toList();
        return tags.contains("never") && !tags.contains("always");
    }

    /** The same, with a note in the summary. */
    static boolean isNeverRun(AnsibleTask task, PlaybookDraft draft) {
        boolean never = hasTagNever(task);
        if (never) {
            draft.remark(PlaybookDraft.Remark.NOT_RUN, task.place());
        }
        return never;
    }

    /** The conditions that a task has inherited and its own, split at each {@code and}. */
    static List<String> all(AnsibleTask task, TaskScope scope) {
        return split(Plain.concat(Plain.list(scope.keywords().get("when")), Plain.list(task.get("when")))).stream()
                .filter(one -> scope.registered(one.replaceFirst("\\.stat(\\.exists)? is defined$", ""))
                        .filter(result -> one.endsWith(" is defined")
                                && one.contains(".stat")
                                && result.question().containsKey("path"))
                        .isEmpty())
                .map(one -> scope.registered(one.replaceFirst("\\.changed$", ""))
                        .filter(result -> one.endsWith(".changed")
                                && !result.question().isEmpty()
                                && result.task().get("changed_when") instanceof String)
                        .map(result -> result.task().text("changed_when"))
                        .orElse(one))
                .toList();
    }

    static List<String> split(List<Object> conditions) {
        return Plain.leaves(conditions)
                .map(one -> one.toString().strip())
                .map(one -> Expressions.whole(one).orElse(one))
                .filter(one -> !one.isEmpty())
                .map(Conditions::withoutResultTests)
                .flatMap(one -> Expressions.conjuncts(one).stream())
                .distinct()
                .toList();
    }

    /** Writes Ansible's tests of a registered result as its keys. */
    private static String withoutResultTests(String condition) {
        Pattern test = Pattern.compile(Expressions.STRING
                + "|(?<=\\w)(?:\\s+is\\s+(not\\s+)?|\\s*\\|\\s*)(changed|failed|succeeded|successful|success)\\b");
        return test.matcher(condition).replaceAll(found -> {
            if (found.group(2) == null) {
                return Matcher.quoteReplacement(found.group());
            }
            boolean plain = found.group(1) == null;
            return found.group(2).equals("changed")
                    ? ".changed" + (plain ? "" : " == false")
                    : found.group(2).equals("failed") == plain ? ".rc != 0" : ".rc == 0";
        });
    }

    static Clause clause(String condition, TaskScope scope, DraftModule module, AnsibleTask task) {
        GapException.throwIf(Expressions.isComputed(condition), Messages.text("Conditions.braces"));
        String template =
                Registered.asFacts(Expressions.printed(condition), scope).toString();
        String expression = template.substring(3, template.length() - 3);
        List<DraftVariable> reads = DraftVariable.complete(scope.reads(template));
        FactTiming timing = new FactTiming(task, scope, module);
        if (expression.matches("facts\\.\\w+ is not none")) {
            timing.requireLasting(reads);
        } else {
            timing.requireSettled(reads);
        }
        GapException.throwIf(
                Samples.texts(template, scope).contains(CompiledTexts.SECRET), Messages.text("Conditions.secret"));
        Samples.compare(Expressions.printed("true if (" + expression + ") else false"), reads, scope, task);
        return new Clause(expression, reads, null);
    }

    static String loopVariable(AnsibleTask task) {
        return Plain.text(Plain.map(task.get("loop_control")).getOrDefault("loop_var", "item"));
    }

    static Clause loop(String keyword, AnsibleTask task, TaskScope scope, DraftModule module) {
        for (String option : Plain.map(task.get("loop_control")).keySet()) {
            GapException.throwIf(!option.matches("loop_var|label"), Messages.text("Conditions.loopControl", option));
        }
        Object value = Registered.asFacts(Objects.requireNonNull(task.get(keyword)), scope);
        Object written = value instanceof String text ? text.strip() : value;
        List<Object> terms = Plain.list(written);
        Object list = switch (keyword) {
            case "loop", "with_list" -> written;
            case "with_items" -> flattened(written, scope);
            case "with_flattened", "with_community.general.flattened" -> Expressions.applied(terms, "| flatten");
            case "with_fileglob" ->
                new SourceCopies(task, scope, module).matching(terms).orElse(null);
            case "with_dict" -> terms.size() == 1 ? Expressions.applied(terms.get(0), "| dict2items") : null;
            case "with_subelements" ->
                terms.size() < 2
                        ? null
                        : Expressions.applied(
                                terms.get(0),
                                "| subelements(" + Expressions.of(terms.get(1))
                                        + (Plain.isYes(Plain.map(terms.get(terms.size() - 1))
                                                        .get("skip_missing"))
                                                ? ", skip_missing=true)"
                                                : ")"));
            case "with_nested", "with_cartesian" ->
                terms.size() < 2
                        ? null
                        : Expressions.applied(
                                terms.get(0),
                                "| product("
                                        + terms.stream()
                                                .skip(1)
                                                .map(Expressions::of)
                                                .collect(Collectors.joining(", "))
                                        + ") | map('flatten', levels=1) | list");
            default -> null;
        };
        if (list == null) {
            throw new GapException(Messages.text("Conditions.loop", keyword));
        }
        List<DraftVariable> reads = DraftVariable.complete(scope.reads(list));
        new FactTiming(task, scope, module).requireSettled(reads);
        return new Clause(
                list instanceof List ? list : Expressions.moved(Expressions.of(list)),
                reads,
                new DraftVariable(loopVariable(task), DraftVariable.Kind.ENTRY, DraftItem.key(task, scope), List.of()));
    }

    /** If the list of a loop has no value, Ansible asks the condition without an entry, and fails only if it holds. */
    static Clause skippedWithoutList(Clause loop, String condition, TaskScope scope) {
        String entry = Objects.requireNonNull(loop.entry()).name();
        return loop.value() instanceof String name
                        && name.matches("\\w+")
                        && condition.matches(Pattern.quote(entry) + "(\\.\\w+)* is defined")
                        && Samples.of(loop.template(), scope).isEmpty()
                ? new Clause(name + " | default([])", loop.reads(), loop.entry())
                : loop;
    }

    /** {@code with_items} takes a single value too, and opens lists in its list. */
    private static Object flattened(Object written, TaskScope scope) {
        List<Object> samples = Samples.of(written, scope);
        if (written instanceof String && Expressions.whole(written).isEmpty()) {
            return List.of(written);
        } else if (samples.stream()
                .anyMatch(one -> !(one instanceof Collection) && !one.equals("") && !Plain.isNull(one))) {
            return Expressions.applied(List.of(written), "| flatten(levels=2)");
        }
        boolean nested = samples.isEmpty()
                ? written instanceof List<?> items
                        && items.stream()
                                .anyMatch(item -> Expressions.whole(item).isPresent())
                : samples.stream().flatMap(one -> Plain.list(one).stream()).anyMatch(Collection.class::isInstance);
        return nested
                ? Expressions.applied(written, "| flatten(levels=1)")
                : Plain.isNull(written) ? List.of() : written;
    }
}
