package dev.suil.internal.importer.playbook;

import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The result of a task. That of a task which only reads becomes a fact, or the condition of a command.
 *
 * @param fact the name of its fact, such as {@code facts.result}
 * @param question that fact; empty if the task changes the host
 * @param items the items of a task that changes the host
 * @param before the items before it, which may change its answer
 * @param users the tasks whose conditions have used it
 */
record Registered(
        AnsibleTask task,
        String fact,
        Map<String, Object> question,
        boolean mayFail,
        List<DraftItem> items,
        List<DraftItem> before,
        Set<Origin> users) {

    /** Assigns the result of a task, if it has {@code register}. */
    static void assign(Translation from, Map<String, Object> question) {
        String name = from.task.text("register");
        TaskScope scope = from.scope();
        PlayState play = scope.play();
        long earlier = play.assigned.stream()
                .filter(one -> one.name().equals(name)
                        && one.value() instanceof Registered other
                        && other.task.place().file().startsWith(folder(from.task)))
                .count();
        String fact = "facts." + name + (earlier == 0 ? "" : "_" + (earlier + 1));
        Registered result = new Registered(
                from.task,
                fact,
                question,
                from.task.has("failed_when") || !from.keywords().optional().equals(false),
                List.copyOf(from.items),
                play.items().toList(),
                new HashSet<>());
        if (!question.isEmpty()) {
            GapException.throwIf(scope.clauses().stream().anyMatch(Clause::isLoop), Messages.text("Registered.loop"));
            List<DraftVariable> reads = DraftVariable.complete(scope.reads(question));
            GapException.throwIf(DraftVariable.any(reads, DraftVariable.Kind.FACT), Messages.text("Registered.chain"));
            result.facts()
                    .forEach((one, asked) -> play.assigned.add(new Assignment(
                            one,
                            Assignment.Level.FACT,
                            new DraftVariable(one, DraftVariable.Kind.FACT, asked, reads))));
        }
        play.assigned.addAll(name.isEmpty() ? List.of() : List.of(new Assignment(name, Assignment.Level.FACT, result)));
        if (!question.isEmpty() && from.rule.name().matches("command|shell")) {
            from.module.lastChecks.add(() -> {
                if (result.users.isEmpty()
                        && play.items()
                                .flatMap(item -> item.allReads().stream())
                                .noneMatch(result::isRead)) {
                    from.module.gap(from.task, scope, Messages.text("Registered.unused"));
                }
            });
        }
    }

    /** The result of a task that is a gap, or that has become a handler of {@code causes}. */
    static Assignment opaque(AnsibleTask task, List<DraftItem> causes) {
        return new Assignment(
                task.text("register"),
                Assignment.Level.FACT,
                new Registered(task, "", Map.of(), false, causes, List.of(), new HashSet<>()));
    }

    private static String folder(AnsibleTask task) {
        return task.place().file().replaceFirst("[^/]*$", "");
    }

    /** A fact is null if its command fails. Ansible keeps the output, which then takes a fact of its own. */
    private Map<String, Map<String, Object>> facts() {
        Object command = question.get("command");
        return command == null || !mayFail
                ? Map.of(fact, question)
                : Map.of(fact, question, output(), Map.of("command", "(" + CommandRules.line(command) + ") || true"));
    }

    private String output() {
        return mayFail ? fact + "_output" : fact;
    }

    boolean isRead(DraftVariable variable) {
        return variable.value().equals(facts().get(variable.name()));
    }

    /** Rewrites the uses of registered results for which a fact has the same value. */
    static Object asFacts(Object value, TaskScope scope) {
        Object written = value;
        for (String name : scope.texts().names(value)) {
            for (Map.Entry<String, String> key : scope.registered(name)
                    .map(Registered::keys)
                    .orElse(Map.of())
                    .entrySet()) {
                written = Expressions.replace(written, path(name + key.getKey()), key::getValue);
            }
        }
        return written.equals(value)
                ? value
                : Plain.mapStrings(
                        written,
                        text -> text.replaceAll(
                                        "\\((facts\\.\\w+) is not none\\)\\s*(==|is)\\s*[Tt]rue", "($1 is not none)")
                                .replaceAll("^\\{\\{ not \\((facts\\.\\w+) is not none\\) }}$", "{{ $1 is none }}")
                                .replaceAll("^\\{\\{ \\((facts\\.\\w+ is not none)\\) }}$", "{{ $1 }}"));
    }

    /** A pattern for a dotted path, also with keys in brackets. */
    private static String path(String dotted) {
        return dotted.replaceAll("\\.(\\w+)", "(?:\\\\.$1|\\\\[['\"]$1['\"]])");
    }

    private Map<String, String> keys() {
        if (question.containsKey("path")) {
            String type = "(" + fact + " is not none and " + fact + ".type == '%s')";
            return Map.of(
                    ".stat.exists(?!\\s+is\\s+defined)",
                    "(" + fact + " is not none)",
                    ".stat.isdir(?!\\s+is\\b|\\s*\\|\\s*d)",
                    type.formatted("directory"),
                    ".stat.isreg(?!\\s+is\\b|\\s*\\|\\s*d)",
                    type.formatted("file"),
                    ".stat.islnk(?!\\s+is\\b|\\s*\\|\\s*d)",
                    type.formatted("link"));
        } else if (task.module().equals("slurp")) {
            return Map.of(".content", fact);
        }
        return question.isEmpty()
                ? items.stream()
                        .filter(item -> items.size() == 1
                                && item.type().equals("file")
                                && task.loop().isEmpty())
                        .collect(Collectors.toMap(
                                item -> ".dest",
                                item -> Expressions.atom(Expressions.of(Plain.text(item.fields.get("file"))))))
                : Map.of(
                        ".stdout",
                        output(),
                        ".stdout_lines",
                        output() + ".splitlines()",
                        ".rc\\s*==\\s*0",
                        "(" + fact + " is not none)",
                        ".rc\\s*(?:!=|>)\\s*0",
                        "(" + fact + " is none)");
    }

    /**
     * The field of a command that asks the same question as {@code condition}, at the command's turn. Only the first task
     * that uses a result can ask again, because it may change the answer.
     */
    Optional<Map<String, Object>> guard(
            String name, String condition, AnsibleTask user, Predicate<Map<String, Object>> wanted) {
        String text = condition
                .replaceAll("\\[['\"](\\w+)['\"]]", ".$1")
                .replaceAll("(?<![\\w.])" + Pattern.quote(name) + "(?=\\.| is )", "\0")
                .replaceAll("\\s*\\|\\s*bool$", "");
        Map<String, Object> guard = users.isEmpty() && !task.module().equals("slurp") ? guard(text) : Map.of();
        return !guard.isEmpty() && wanted.test(guard) && users.add(user.place())
                ? Optional.of(guard)
                : Optional.empty();
    }

    private Map<String, Object> guard(String text) {
        Object path = question.get("path");
        Object command = question.get("command");
        if (path != null) {
            return text.matches("not \0\\.stat\\.exists|\0\\.stat\\.exists\\s*(==|is)\\s*[Ff]alse")
                    ? Map.of("creates", path)
                    : Map.of();
        } else if (command == null) {
            return Map.of();
        }
        String asked = CommandRules.line(command);
        Matcher compared = Pattern.compile("\0\\.stdout\\s*([!=])=\\s*([^\0]+)").matcher(text);
        Matcher searched = Pattern.compile("([^\0]+?)\\s+(not )?in \0\\.stdout").matcher(text);
        if (text.matches("\0\\.rc\\s*(!=|>)\\s*0")) {
            return Map.of("unless", asked);
        } else if (text.matches("\0\\.rc\\s*==\\s*\\d+")) {
            String status = text.replaceAll("\\D", "");
            return Map.of("only_if", status.equals("0") ? asked : "(" + asked + "); test $? = " + status);
        } else if (compared.matches() && isOperand(compared.group(2))) {
            return Map.of(
                    compared.group(1).equals("!") ? "unless" : "only_if",
                    "test \"$( " + asked + ")\" = " + word(compared.group(2)));
        } else if (searched.matches() && isOperand(searched.group(1))) {
            return Map.of(
                    searched.group(2) != null ? "unless" : "only_if",
                    "(" + asked + ") | grep -qF -- " + word(searched.group(1)));
        }
        return Map.of();
    }

    private static boolean isOperand(String expression) {
        return Expressions.operand(expression).equals(expression);
    }

    private static String word(String expression) {
        return Expressions.shellWord(
                Expressions.moved(expression).matches(Expressions.STRING)
                        ? expression.substring(1, expression.length() - 1)
                        : Expressions.printed(expression));
    }
}
