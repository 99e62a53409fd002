package dev.suil.internal.importer.playbook;

import dev.suil.internal.support.text.Messages;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates commands and checks. */
record CommandRules(Translation task) {

    /** What a shell interprets, but Ansible's {@code command} does not. */
    private static final Pattern SPECIAL = Pattern.compile("[|&;<>()`*?\\[{!\n]|(^|\\s)#|^\\w+=");

    private static final Pattern WORD =
            Pattern.compile("(?s)(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+'|\\\\.|[^\\s\"'\\\\])++");
    private static final Pattern QUOTED = Pattern.compile("(?s)\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*+)'|\\\\(.)");

    private static final String READS =
            "\\s*(/\\S+/)?(cat|cut|dpkg (-[lsL]|--list|--status|--print-architecture)|dpkg-query|getent|grep|head|id|ls|lsb_release|nproc|readlink|stat|tail|test|tr|uname|wc|which|systemctl is-\\w+)( [^;&<>`$\n]*)?";

    private static final Pattern WRITES = Pattern.compile(
            "(?<![<=-])>>?+(?!&|=|\\s*/dev/)|(^|[;&|(\n])\\s*(/\\S+/)?(rm|mv|cp|ln|tee|touch|mkdir|chmod|chown|install|sed -i)\\s");

    /** Whether a line has only programs that are known to change nothing. */
    static boolean onlyReads(String line) {
        return !line.contains("$(")
                && !line.contains("`")
                && Stream.of(QUOTED.matcher(
                                        Expressions.TAG.matcher(line.strip()).replaceAll("x"))
                                .replaceAll("x")
                                .split("\\|"))
                        .allMatch(part -> part.matches(READS));
    }

    void apply() {
        switch (task.rule.name()) {
            case "assert", "fail" -> assertion();
            case "apache2_module" -> {
                String name = task.take("command");
                task.refuse(Expressions.isComputed(task.fields), Messages.text("Translation.computedState"));
                task.add(
                        "command",
                        List.of(task.has("absent") ? "a2dismod" : "a2enmod", name),
                        Map.of(
                                task.has("absent") ? "removes" : "creates",
                                "/etc/apache2/mods-enabled/" + name + ".load"));
            }
            case "uri" -> task.add();
            case "wait_for" -> {
                String host = task.take("host");
                task.fields.computeIfPresent(
                        "wait_for",
                        (key, port) -> host.matches("|localhost|127\\.0\\.0\\.1") ? port : host + ":" + port);
                task.add();
            }
            default -> command();
        }
    }

    private void assertion() {
        List<String> conditions = Conditions.split(Plain.list(task.fields.get("that")));
        String that = conditions.isEmpty() ? "false" : Expressions.all(conditions);
        List<DraftVariable> reads = DraftVariable.complete(task.scope().reads(Expressions.printed(that)));
        task.refuse(DraftVariable.any(reads, DraftVariable.Kind.FACT), Messages.text("CommandRules.laterAssertion"));
        String name = (task.task.has("name") && !Expressions.isComputed(task.task.get("name"))
                        ? task.task.text("name")
                        : that)
                .replaceAll("\\s+", " ");
        long same = task.scope()
                .play()
                .items()
                .filter(item -> Plain.text(item.fields.get("assert")).startsWith(name))
                .count();
        boolean looped = task.scope().clauses().stream().anyMatch(Clause::isLoop);
        Map<String, Object> fields = Plain.fields("that", false);
        if (task.has("assert")) {
            fields.put(
                    "message",
                    String.join(" ", Plain.strings(task.fields.get("assert")).toList())
                            .strip());
        }
        if (looped || DraftVariable.any(reads, DraftVariable.Kind.OPTIONAL) || Expressions.isComputed(fields)) {
            task.add(
                    "assert",
                    name + (same == 0 ? "" : " (" + (same + 1) + ")"),
                    fields,
                    "not " + Expressions.operand(that));
        } else {
            fields.put("that", conditions.isEmpty() ? (Object) false : that);
            task.add("assert", name + (same == 0 ? "" : " (" + (same + 1) + ")"), fields)
                    .reads
                    .addAll(reads);
        }
    }

    /** The task that a condition comes from had none of this task's variables. A search path only adds programs. */
    private Object withoutVariables(String field, Object condition) {
        String names = Plain.map(task.fields.get("environment")).keySet().stream()
                .filter(name -> name.matches("\\w+") && !name.matches("PATH|HOME"))
                .collect(Collectors.joining(" "));
        return names.isEmpty() || field.equals("creates") ? condition : "unset " + names + "; " + condition;
    }

    private void command() {
        prepare();
        if (task.keywords().isQuestion() && !task.has("creates") && !task.has("removes")) {
            task.refuse(
                    task.has("stdin")
                            || task.has("environment")
                            || task.task.has("until")
                            || Plain.mayBeYes(task.scope().keywords().get("no_log")),
                    Messages.text("CommandRules.factOptions"));
            Object command = task.fields.getOrDefault("command", "");
            String written = command instanceof List<?> words
                    ? words.stream().map(Plain::text).collect(Collectors.joining(" "))
                    : Plain.text(command);
            GapException.throwIf(
                    WRITES.matcher(written.replaceAll(Expressions.STRING, "x")).find(),
                    Messages.text("CommandRules.writes"));
            if (!onlyReads(written)) {
                task.scope().play().draft.remark(PlaybookDraft.Remark.REPEATED_COMMAND, task.task.place());
            }
            command = task.has("chdir")
                    ? "cd " + Expressions.shellWord(task.text("chdir")) + " && (" + line(command) + ")"
                    : command;
            command = task.user().equals(TaskUser.ROOT)
                    ? command
                    : Plain.concat(
                            List.of("runuser", "-u", task.user(), "--"),
                            command instanceof List<?> words ? words : List.of("sh", "-c", command));
            task.ask(Map.of("command", command));
            return;
        }
        if (task.task.loop().isEmpty()) {
            takeGuard(guard -> Collections.disjoint(guard.keySet(), task.fields.keySet()))
                    .ifPresent(guard ->
                            guard.forEach((field, value) -> task.fields.put(field, withoutVariables(field, value))));
        }
        GapException.throwIf(
                Stream.of("creates", "removes", "unless", "only_if").noneMatch(task::has),
                task.task.has("register") && task.ofResults.isEmpty()
                        ? Messages.text("CommandRules.mayRead")
                        : task.ofResults.isEmpty()
                                ? Messages.text("CommandRules.always")
                                : Messages.text("CommandRules.ofResult"));
        for (String field : List.of("creates", "removes")) {
            if (task.has(field)) {
                boolean relative = task.has("chdir")
                        && task.samples(task.text(field)).stream().anyMatch(one -> !one.matches("[/~].*"));
                task.fields.put(
                        field,
                        new FileRules(task)
                                .path(
                                        relative
                                                ? task.text("chdir") + "/"
                                                        + task.text(field).replaceFirst("^\\./", "")
                                                : task.text(field)));
            }
        }
        Object command = task.fields.getOrDefault("command", "");
        boolean repeated = task.module.items.stream().anyMatch(item -> command.equals(item.fields.get("command")));
        boolean looped = task.scope().clauses().stream().anyMatch(Clause::isLoop);
        List<DraftVariable> reads = task.scope().reads(command);
        if (repeated
                || DraftVariable.any(reads, DraftVariable.Kind.FACT)
                || (looped
                        ? !DraftVariable.any(reads, DraftVariable.Kind.ENTRY)
                        : command.toString().contains("\n"))) {
            task.fields.put("name", task.has("creates") ? "create " + task.text("creates") : task.task.text("name"));
        }
        task.add();
    }

    /** Takes the first condition about a registered result that can become such a field. */
    Optional<Map<String, Object>> takeGuard(Predicate<Map<String, Object>> wanted) {
        for (String condition : task.ofResults) {
            for (String name : task.scope().texts().names(Expressions.printed(condition))) {
                Optional<Map<String, Object>> guard = task.scope()
                        .registered(name)
                        .flatMap(result -> result.guard(name, condition, task.task, wanted));
                if (guard.isPresent()) {
                    task.ofResults.remove(condition);
                    return guard;
                }
            }
        }
        return Optional.empty();
    }

    /** Converts the fields that an item and a handler share. */
    void prepare() {
        if (!(task.fields.get("command") instanceof List)) {
            String line = task.text("command").strip();
            String shell = task.take("executable");
            task.fields.put(
                    "command",
                    task.rule.name().equals("command")
                            ? withoutShell(line)
                            : shell.matches("|/bin/sh") ? line : List.of(shell, "-c", line));
        }
        Object command = task.fields.getOrDefault("command", "");
        task.refuse(
                task.rule.name().equals("command")
                        && command instanceof List
                        && task.samples(command).stream()
                                .anyMatch(word -> word.matches("(?s)~.*|.*\\$\\{?[A-Za-z_].*")),
                Messages.text("CommandRules.expanded"));
        task.fields.computeIfPresent("stdin", (key, input) -> Plain.text(input) + "\n");
        task.fields.computeIfPresent("chdir", (key, folder) -> new FileRules(task).path(Plain.text(folder)));
        if (!task.keywords().environment().equals(Map.of())) {
            task.fields.put("environment", task.keywords().environment());
        }
    }

    /** Ansible splits the line after it has filled in the variables, and starts no shell. */
    private Object withoutShell(String line) {
        Predicate<String> safe = text ->
                !SPECIAL.matcher(QUOTED.matcher(text).replaceAll("x")).find() && !text.matches("(?s).*([$`]|['\"]~).*");
        if (!Expressions.isComputed(line)) {
            return safe.test(line) ? line : words(line);
        } else if (Samples.of(line, task.scope()).stream().anyMatch(List.class::isInstance)) {
            return line;
        }
        List<String> words = Expressions.withoutTags(line, CommandRules::words).stream()
                .map(word -> word.replaceAll("\\s*\\|\\s*quote\\s*}}", " }}"))
                .toList();
        if (!line.contains("{%")
                && Samples.of(List.of(line, words), task.scope()).stream()
                        .map(Plain::list)
                        .allMatch(pair -> words(Plain.text(pair.get(0)))
                                .equals(Plain.list(pair.get(1)).stream()
                                        .map(Plain::text)
                                        .toList()))) {
            return words;
        }
        // A variable holds several words, or none.
        task.refuse(
                !task.samples(line).stream().allMatch(one -> safe.test(one.strip())),
                Messages.text("CommandRules.splitWords"));
        return line.contains("{%") || task.samples(line).stream().anyMatch(one -> one.matches("(?s).*['\"\\\\~].*"))
                ? line
                : Expressions.printed("(" + Expressions.of(line) + ").split()");
    }

    /** Splits a line as Python's {@code shlex} does. */
    private static List<String> words(String line) {
        return WORD.matcher(line.replace("\\\n", " "))
                .results()
                .map(word -> QUOTED.matcher(word.group())
                        .replaceAll(part -> Matcher.quoteReplacement(
                                part.group(1) != null
                                        ? part.group(1).replaceAll("\\\\([\"\\\\])", "$1")
                                        : Objects.requireNonNullElse(part.group(2), String.valueOf(part.group(3))))))
                .toList();
    }

    /** A command as a line for the shell. */
    static String line(Object command) {
        if (command instanceof List<?> words) {
            return words.stream().map(Expressions::shellWord).collect(Collectors.joining(" "));
        }
        String text = Plain.text(command);
        return text.endsWith(").split() }}")
                ? Expressions.applied(text, "| map('quote') | join(' ')")
                : text.matches("(?s).*[#\n].*") ? text + "\n" : text;
    }
}
