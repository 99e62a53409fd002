package dev.suil.internal.importer.playbook;

import dev.suil.OsFacts;
import dev.suil.data.Secret;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.TemplateException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that a template has for the hosts of a play, in each round of its loops. They answer what the text of a task
 * does not say: whether a path is a folder, or which file a name stands for.
 */
final class Samples {

    /** Ansible before 2.19 reads such a result of a template as a Python value. */
    private static final Pattern LITERAL =
            Pattern.compile("(?s)(True|False|\\[\\s*(['\"{\\d].*)?]|\\{\\s*(['\"].*)?})\\s*");

    private enum Reading {
        USUAL,
        WITHOUT_CONDITIONS,
        WITH_OLD_TYPES,
        WITH_ANSIBLES_NUMBERS
    }

    private final TaskScope scope;
    private final Object value;
    private final List<DraftVariable> reads;
    private final List<Object> found = new ArrayList<>();
    private final Reading reading;

    /** Whether the list of a loop has no value without a host. */
    private boolean lacksLoop;

    /** Whether Ansible before 2.19 reads the text of a variable as a Python value. */
    private boolean hasLiteral;

    private final Set<String> oddNumbers = new TreeSet<>();

    private Samples(TaskScope scope, Object value, List<DraftVariable> reads, Reading reading) {
        this.reading = reading;
        this.scope = scope;
        this.value = value;
        this.reads = reads;
    }

    /** Null counts as an empty string. If no host reaches the task, these are the values that it would have. */
    static List<Object> of(Object value, TaskScope scope) {
        List<Object> values = Expressions.isComputed(value)
                ? new Samples(scope, value, scope.reads(value), Reading.USUAL).all()
                : List.of(value);
        return (values.isEmpty()
                        ? new Samples(scope, value, scope.reads(value), Reading.WITHOUT_CONDITIONS).all()
                        : values)
                .stream().distinct().toList();
    }

    /** The values that a template has with these variables, outside the conditions and loops of the task. */
    static List<Object> withoutConditions(Object value, List<DraftVariable> reads, TaskScope scope) {
        return new Samples(scope.withClauses(List.of()), value, reads, Reading.USUAL).all();
    }

    /** Whether the data of a host may reach a task. */
    static boolean isReached(TaskScope scope) {
        Samples samples = new Samples(scope, true, List.of(), Reading.USUAL);
        return !samples.all().isEmpty() || samples.lacksLoop;
    }

    /** Before 2.19, Ansible turns the number or null that a variable's expression gives into a string. */
    static Object withOldTypes(Object value) {
        return Plain.mapStrings(
                value,
                text -> Expressions.whole(text)
                        .filter(one -> !one.matches("\\w+"))
                        .map(one -> Expressions.printed(
                                "'' if @ is none else @ | string if @ is number and @ is not boolean else @"
                                        .replace("@", "(" + one + ")")))
                        .orElse(text));
    }

    /**
     * Compares the strings and template files of a task with Ansible's. It notes the task if Ansible before 2.19 gives
     * another text, and refuses it if Ansible prints a number in another way.
     */
    static void compare(Object value, List<DraftVariable> reads, TaskScope scope, AnsibleTask task) {
        boolean computed = reads.stream().anyMatch(one -> one.kind() == DraftVariable.Kind.COMPUTED);
        Samples numbers = new Samples(scope, value, reads, Reading.WITH_ANSIBLES_NUMBERS);
        numbers.findOddNumbers();
        if (!computed && numbers.oddNumbers.isEmpty()) {
            return;
        }
        Samples usual = new Samples(scope, value, reads, Reading.USUAL);
        List<Object> own = usual.all();
        GapException.throwIf(
                !numbers.oddNumbers.isEmpty() && differ(own, numbers.all()),
                Messages.text("Samples.numbers", String.join(", ", numbers.oddNumbers)));
        if (usual.hasLiteral
                || (reads.stream().map(DraftVariable::name).anyMatch(scope.play().draft.calculated::contains)
                        && differ(own, new Samples(scope, value, reads, Reading.WITH_OLD_TYPES).all()))) {
            scope.play().draft.remark(PlaybookDraft.Remark.OLDER_ANSIBLE, task.place());
        }
    }

    private static boolean differ(List<Object> one, List<Object> other) {
        Function<Object, List<String>> text = all -> Plain.leaves(all)
                .map(Plain::text)
                .filter(part -> !part.isEmpty())
                .toList();
        return one.size() == other.size() && !text.apply(one).equals(text.apply(other));
    }

    private void findOddNumbers() {
        for (DraftVariable one : Plain.concat(Clause.reads(scope.clauses()), reads)) {
            Stream.concat(Stream.of(one.value()), scope.play().hosts.stream().flatMap(host -> data(host, one).stream()))
                    .flatMap(Plain::leaves)
                    .filter(leaf -> !Plain.asAnsibleReads(leaf).equals(leaf))
                    .forEach(leaf -> oddNumbers.add(leaf.toString()));
        }
    }

    /** The same, with each item of a list as a string of its own. */
    static List<String> texts(Object value, TaskScope scope) {
        return Plain.leaves(of(value, scope))
                .map(one -> one instanceof Secret ? CompiledTexts.SECRET : Plain.text(one))
                .distinct()
                .toList();
    }

    private List<Object> all() {
        List<DraftVariable> all = Plain.concat(Clause.reads(scope.clauses()), reads);
        String source = List.of(
                        value,
                        scope.clauses().stream().map(Clause::value).toList(),
                        all.stream().map(DraftVariable::value).toList())
                .toString();
        Set<Object> seen = new HashSet<>();
        for (ImportedHost host : scope.play().hosts) {
            Map<String, Object> data = new HashMap<>();
            all.forEach(one -> data(host, one).ifPresent(own -> data.put(one.name(), own)));
            if (seen.add(List.of(
                    data,
                    (source + data).contains("hostname") ? host.name() : "",
                    source.contains("group_names") ? host.groups() : ""))) {
                List<OsFacts> systems = scope.play().draft.systems.all();
                for (OsFacts os : source.matches("(?s).*(distribution|os_family|pkg_mgr|selinux).*")
                        ? systems
                        : systems.subList(0, 1)) {
                    Map<String, @Nullable Object> variables = TargetSystems.variables(os);
                    variables.put(
                            "node",
                            Map.of("name", host.name(), "role", "all", "labels", Map.of("groups", host.groups())));
                    variables.put("host", Map.of("hostname", host.name(), "fqdn", host.name()));
                    round(0, data, variables);
                }
            }
        }
        return List.copyOf(found);
    }

    /** What the node's data will have. */
    private Optional<Object> data(ImportedHost host, DraftVariable variable) {
        String name = variable.name();
        DataInput input = variable.input();
        if (name.equals(RoleDefaults.PLAY)) {
            return Optional.of(scope.use().play());
        }
        return Optional.ofNullable(input == null || input.roots() == null ? null : input.given())
                .map(Assignment::value)
                .or(() -> Optional.ofNullable(host.variables().get(name))
                        .filter(any -> !host.computed().contains(name))
                        .map(scope.files()::plain))
                .or(() -> Optional.ofNullable(input == null || !input.isStored() ? null : input.fallback())
                        .map(Assignment::value));
    }

    private void round(int depth, Map<String, Object> data, Map<String, @Nullable Object> around) {
        Clause clause = depth < scope.clauses().size() ? scope.clauses().get(depth) : null;
        Map<String, @Nullable Object> variables = new HashMap<>(around);
        (clause == null ? reads : clause.reads()).forEach(one -> define(one, data, variables));
        DraftVariable entry = clause == null ? null : clause.entry();
        if (clause == null) {
            evaluate(value, variables, result -> found.add(Objects.requireNonNullElse(result, "")));
        } else if (entry == null) {
            if (reading == Reading.WITHOUT_CONDITIONS
                    || scope.texts().holds(clause.value().toString(), variables).orElse(true)) {
                round(depth + 1, data, around);
            }
        } else {
            boolean known = evaluate(
                    clause.template(),
                    variables,
                    list -> Plain.list(list).forEach(item -> {
                        Map<String, @Nullable Object> inner = new HashMap<>(around);
                        inner.put(entry.name(), item);
                        round(depth + 1, data, inner);
                    }));
            lacksLoop |= !known;
        }
    }

    private void define(DraftVariable variable, Map<String, Object> data, Map<String, @Nullable Object> variables) {
        String name = variable.name();
        if (data.containsKey(name) && variable.kind() != DraftVariable.Kind.ENTRY) {
            evaluate(data.get(name), variables, result -> variables.put(name, result));
        }
        if (variable.kind() == DraftVariable.Kind.COMPUTED) {
            boolean old = reading == Reading.WITH_OLD_TYPES
                    && !data.containsKey(name)
                    && scope.play().draft.calculated.contains(name);
            evaluate(old ? withOldTypes(variable.value()) : variable.value(), variables, result -> {
                hasLiteral |= result instanceof String text
                        && variable.value() instanceof String source
                        && (source.contains("{%") || source.endsWith("}}\n"))
                        && LITERAL.matcher(text).matches();

                variables.put(name, result);
            });
        }
    }

    /** Returns false if the template needs a fact of the host, or is wrong. The check of the finished draft tells them apart. */
    private boolean evaluate(
            Object template, Map<String, @Nullable Object> variables, Consumer<@Nullable Object> receiver) {
        try {
            receiver.accept(scope.texts()
                    .evaluate(
                            reading == Reading.WITH_ANSIBLES_NUMBERS ? Plain.asAnsibleReads(template) : template,
                            variables));
            return true;
        } catch (TemplateException e) {
            return false;
        }
    }
}
