package dev.suil.internal.module.yaml;

import dev.suil.data.Secret;
import dev.suil.internal.binding.Binder;
import dev.suil.internal.module.Texts;
import dev.suil.internal.module.declared.ItemProblem;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.Variables;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns the handlers of a {@code module.yaml} into operations. */
final class YamlHandlers {
    private YamlHandlers() {}

    /**
     * The operation of a handler; empty if there are problems.
     *
     * @param scope builds the variables, given a function that converts secrets to strings
     */
    static Optional<Operation> operation(
            String name,
            ModuleYaml.Handler handler,
            Variables variables,
            Function<Function<Secret, String>, Variables> scope,
            Map<String, Map<String, Object>> fields,
            Problems problems) {
        Texts texts = handler.command();
        Optional<Texts.Rendered> command = texts.render(variables, problems);
        if (command.isEmpty()) {
            return Optional.empty();
        } else if (holdsSecret(texts, scope) || (handler.chdir() != null && holdsSecret(handler.chdir(), scope))) {
            problems.add(ItemProblem.at(texts.place(), texts.path(), Messages.text("YamlModule.secretInCommand"))
                    .withHint(Messages.text("YamlModule.secretHint")));
            return Optional.empty();
        } else if (command.get().texts().stream().allMatch(String::isBlank)) {
            problems.add(ItemProblem.at(texts.place(), texts.path(), Messages.text("YamlModule.commandEmpty")));
            return Optional.empty();
        }
        try {
            Command line = new Command(command.get().texts(), !command.get().list());
            CommandRun run = new CommandRun(
                    line,
                    given(handler.chdir(), variables, problems).stream()
                            .filter(path -> !path.isEmpty())
                            .findFirst()
                            .map(Check::path)
                            .orElse(null),
                    CommandRun.environment(environment(handler.environment(), variables, problems)),
                    given(handler.stdin(), variables, problems).stream()
                            .findFirst()
                            .map(Bytes::of)
                            .orElse(null));
            fields.put(name, run.fields());
            Operation operation = run.operation(name, "");
            return Optional.of(given(handler.as(), variables, problems).stream()
                    .filter(user -> !user.isEmpty())
                    .findFirst()
                    .map(operation::as)
                    .orElse(operation));
        } catch (BadResource e) {
            problems.add(ItemProblem.at(texts.place(), texts.path(), String.valueOf(e.getMessage())));
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked") // the binder makes a map of strings
    private static Map<String, String> environment(@Nullable Texts texts, Variables variables, Problems problems) {
        if (texts == null) {
            return Map.of();
        }
        Binder binder = Binder.ofFields(variables.confidential(), problems);
        return texts.render(variables, problems)
                .map(rendered ->
                        (Map<String, String>) binder.value(rendered.value(), Map.class, texts.path(), texts.place()))
                .orElse(Map.of());
    }

    /** The strings of a field; none if the field is missing. */
    private static List<String> given(@Nullable Texts texts, Variables variables, Problems problems) {
        return texts == null
                ? List.of()
                : texts.render(variables, problems).map(Texts.Rendered::texts).orElse(List.of());
    }

    /** Whether the strings contain a secret: if so, they change when secrets are replaced with another string. */
    private static boolean holdsSecret(Texts texts, Function<Function<Secret, String>, Variables> scope) {
        Optional<Texts.Rendered> one = texts.render(scope.apply(Secret::digest), new Problems());
        Optional<Texts.Rendered> other = texts.render(scope.apply(secret -> "x"), new Problems());
        return !one.equals(other);
    }
}
