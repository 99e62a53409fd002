package dev.suil.internal.types.command;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command with its folder, variables and input. Variables and input may contain secrets. Both reach the host on
 * standard input, so they do not appear in the process list.
 *
 * @param folder the folder to run in; null for {@code /}
 * @param environment additional variables
 * @param input the standard input; null for none
 */
public record CommandRun(
        Command command,
        @Nullable String folder,
        Map<String, Bytes> environment,
        @Nullable Bytes input) {

    /** The maximum length of a value, in bytes. Linux allows 128 KiB for a variable including its name. */
    private static final int LONGEST_VALUE = 100_000;

    public CommandRun {
        Check.noNul(command.words());
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
    }

    /**
     * Checks the variables and returns their values as bytes.
     *
     * @throws BadResource if a name or a value is not valid
     */
    public static Map<String, Bytes> environment(Map<String, String> variables) {
        Map<String, Bytes> environment = new LinkedHashMap<>();
        variables.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
                throw new BadResource(Messages.text("CommandRun.invalidEnvironment"));
            }
            Check.noNul(List.of(value));
            if (value.getBytes(StandardCharsets.UTF_8).length > LONGEST_VALUE) {
                throw new BadResource(Messages.text("CommandRun.variableTooLong", name, LONGEST_VALUE));
            }
            environment.put(name, Bytes.of(value));
        });
        return environment;
    }

    /**
     * The operation that runs the command.
     *
     * @param before script lines that run first, without the variables and the input
     */
    public Operation operation(String summary, String before) {
        String script = before
                + "cd " + Sh.quote(folder == null ? "/" : folder) + "\n"
                + (environment.isEmpty()
                        ? ""
                        : Bundled.script(CommandRun.class, "environment.sh") + "suil_environment "
                                + String.join(" ", environment.keySet()) + "\n")
                + command.isolated()
                + (input == null ? " </dev/null\n" : "\n");
        Operation operation = Operation.of(summary, script);
        return environment.isEmpty() && input == null ? operation : operation.withInput(standardInput());
    }

    private byte[] standardInput() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Bytes value : environment.values()) {
            bytes.writeBytes(Base64.getEncoder().encode(value.toArray()));
            bytes.write('\n');
        }
        bytes.writeBytes(input == null ? new byte[0] : input.toArray());
        return bytes.toByteArray();
    }

    /** The fields of a handler that runs this. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("command", command.shell() ? command.line() : command.words());
        Optional.ofNullable(folder).ifPresent(value -> fields.put("chdir", value));
        if (!environment.isEmpty()) {
            fields.put("environment", environment);
        }
        Optional.ofNullable(input).ifPresent(value -> fields.put("stdin", value));
        return fields;
    }
}
