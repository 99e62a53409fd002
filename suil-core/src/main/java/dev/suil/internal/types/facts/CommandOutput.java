package dev.suil.internal.types.facts;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The output of read-only commands. A command that fails has no output. A command that times out or prints too much is
 * an error, since its complete output is unknown.
 */
public final class CommandOutput extends BuiltInSource<Command, CommandOutput.Output> {

    public static final CommandOutput INSTANCE = new CommandOutput();

    private static final int SECONDS = 30;
    private static final int LONGEST = 1024 * 1024;

    /** One limit serves all commands, and stays below that of a whole answer. */
    private static final int LONGEST_ANSWER = 15 * LONGEST;

    private static final String TIMED_OUT = "124";

    /**
     * What a command printed.
     *
     * @param text null if it failed
     */
    public record Output(@Nullable String text) {
        public static final Output NONE = new Output(null);
    }

    private CommandOutput() {
        super("output");
    }

    /** The fact for what {@code command} prints. */
    public static Fact<Command, Output> of(Command command) {
        return new Fact<>(INSTANCE, command);
    }

    /** The fact for the last lines of the error output of {@code command}. */
    public static Fact<Command, Output> errorsOf(Command command) {
        return of(new Command(List.of(command.isolated() + " 2>&1 >/dev/null | tail -n 3 | cut -c 1-300"), true));
    }

    @Override
    public String script(List<Command> keys) {
        StringBuilder script = new StringBuilder("suil_seconds=" + SECONDS + " suil_end=" + UUID.randomUUID() + "\n"
                + Bundled.script(CommandOutput.class, "command-output.sh") + "{\n");
        for (Command key : keys) {
            script.append(SeparateShell.of("suil_output ", key)).append('\n');
        }
        return script + "} | suil_collect " + keys.size() + " " + LONGEST_ANSWER + "\n";
    }

    @Override
    public Map<Command, Output> parse(byte[] output, List<Command> keys) {
        if (new String(output, StandardCharsets.ISO_8859_1).endsWith(" still open\n")) {
            throw new FactException(Messages.text("CommandOutput.stillOpen"));
        }
        AnswerReader answer = new AnswerReader(name(), output);
        Map<Command, Output> outputs = new LinkedHashMap<>();
        answer.next();
        String end = answer.next();
        for (Command key : keys) {
            outputs.put(key, output(key, answer, end));
        }
        if (output.length >= LONGEST_ANSWER) {
            throw answer.wrong();
        }
        answer.end();
        return outputs;
    }

    private static Output output(Command command, AnswerReader answer, String lastLine) {
        StringJoiner lines = new StringJoiner("\n");
        for (String line = answer.next(); !line.equals(lastLine); line = answer.next()) {
            if (lines.add(line).length() >= LONGEST) {
                throw new FactException(Messages.text("CommandOutput.tooLarge", command.line(), LONGEST));
            }
        }
        byte[] bytes = lines.toString().getBytes(StandardCharsets.ISO_8859_1);
        String text = new String(bytes, StandardCharsets.UTF_8);
        int end = text.lastIndexOf('\n');
        String status = text.substring(end + 1);
        if (status.equals(TIMED_OUT)) {
            throw new FactException(Messages.text("CommandOutput.timedOut", command.line(), SECONDS));
        } else if (end < 0 || !status.matches("\\d{1,3}")) {
            throw answer.wrong();
        }
        return status.equals("0") ? new Output(text.substring(0, end)) : Output.NONE;
    }

    @Override
    public @Nullable Object shown(Output value) {
        return value.text();
    }
}
