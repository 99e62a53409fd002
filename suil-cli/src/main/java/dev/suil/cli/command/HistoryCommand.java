package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.render.HistoryText;
import dev.suil.cli.render.HistoryText.Apply;
import dev.suil.cli.render.Times;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.text.Messages;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code suil history}: shows the apply log that is stored on the hosts. */
final class HistoryCommand implements Subcommand {

    private static final String SINCE = "--since";
    private static final Pattern AGO = Pattern.compile("([0-9]{1,5})([mhdw])");

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("HistoryCommand.summary"), Messages.text("HistoryCommand.details"))
                .with(RunOptions.HOSTS)
                .with(Option.value(SINCE, "TIME", Messages.text("HistoryCommand.sinceOption")))
                .with(HostCommands.READING)
                .example("suil history --since 7d", Messages.text("HistoryCommand.sinceExample"))
                .example("suil history --node web-01.example.com", Messages.text("HistoryCommand.nodeExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Instant since = invocation
                .option(SINCE)
                .map(text -> moment(text, invocation.times()))
                .orElse(Instant.EPOCH);
        List<Apply> applies = new ArrayList<>();
        return HostCommands.print(
                invocation,
                RunOptions.orAll(invocation),
                (run, listener) -> run.history(
                        since, (node, log) -> log.forEach(entry -> applies.add(new Apply(node, entry))), listener),
                () -> {
                    applies.sort(Apply.NEWEST_FIRST);
                    return HistoryText.of(
                            applies,
                            invocation.verbosity() > 0,
                            invocation.width(),
                            invocation.colours(),
                            invocation.times());
                },
                Messages.text("HistoryCommand.noApplies"),
                json -> {
                    applies.sort(Apply.NEWEST_FIRST);
                    json.writeArrayFieldStart("applies");
                    for (Apply apply : applies) {
                        json.writeStartObject();
                        json.writeStringField("node", apply.node());
                        for (var field : apply.entry().toJava().entrySet()) {
                            RecordJson.field(field.getKey(), field.getValue(), json);
                        }
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                });
    }

    private static Instant moment(String text, Times times) {
        Matcher ago = AGO.matcher(text);
        if (ago.matches()) {
            long number = Long.parseLong(ago.group(1));
            return Instant.now()
                    .minus(
                            switch (ago.group(2)) {
                                case "m" -> Duration.ofMinutes(number);
                                case "h" -> Duration.ofHours(number);
                                case "d" -> Duration.ofDays(number);
                                default -> Duration.ofDays(7 * number);
                            });
        }
        try {
            return times.parse(text);
        } catch (DateTimeException e) {
            throw CommandException.usage(Messages.text("HistoryCommand.invalidTime", SINCE, text), null);
        }
    }
}
