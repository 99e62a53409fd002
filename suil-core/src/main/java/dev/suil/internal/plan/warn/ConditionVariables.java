package dev.suil.internal.plan.warn;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds conditions of commands that fail, and seem to count on the command's {@code environment}. They do not get it. */
final class ConditionVariables {

    /** A condition has its own values of these. */
    private static final Set<String> ALWAYS_SET = Set.of("PATH", "HOME", "USER", "LOGNAME", "SHELL", "PWD");

    private static final Set<String> OF_USER_BUS = Set.of("XDG_RUNTIME_DIR", "DBUS_SESSION_BUS_ADDRESS");
    private static final Pattern USER_BUS = Pattern.compile("\\b(systemctl|busctl|systemd-run)\\b[^;&|]* --user\\b");

    private ConditionVariables() {}

    static List<String> warnings(Desired.Item item, Facts facts) {
        if (!(BuiltInResource.innermost(item.declared().resource()) instanceof CommandResource command)
                || command.run().environment().isEmpty()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        for (Fact<?, ?> fact : item.declared().resource().reads()) {
            if (fact.key() instanceof CommandCheck.Succeeds check
                    && facts.has(fact)
                    && facts.get(fact).equals(false)) {
                String field = check.command().equals(command.when().unless()) ? "unless" : "only_if";
                command.run().environment().keySet().stream()
                        .filter(name -> lacks(String.join(" ", check.command().words()), name))
                        .map(name -> Pitfalls.warning(item, Messages.text("ConditionVariables.lacks", field, name)))
                        .forEach(warnings::add);
            }
        }
        return warnings.stream().sorted().toList();
    }

    private static boolean lacks(String condition, String name) {
        boolean needed = OF_USER_BUS.contains(name)
                && USER_BUS.matcher(condition).find()
                && !condition.matches("(?s).*(XDG_RUNTIME_DIR=|DBUS_SESSION_BUS_ADDRESS=| -M| --machine).*");
        needed |= Pattern.compile("\\$(" + name + "\\b|\\{" + name + "})")
                .matcher(condition)
                .find();
        // A condition can also read the variable from a file.
        return needed
                && !ALWAYS_SET.contains(name)
                && !Pattern.compile("\\b" + name + "=|(^|[;&(]\\s*)([.]|source) ")
                        .matcher(condition)
                        .find();
    }
}
