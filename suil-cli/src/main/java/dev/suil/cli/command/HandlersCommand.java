package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.render.Columns;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code suil handlers}: shows or discards the pending handlers of hosts. */
final class HandlersCommand implements Subcommand {

    private static final String DROP = "--drop";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("HandlersCommand.summary"), Messages.text("HandlersCommand.details", DROP))
                .maybeTaking("HANDLER", Messages.text("HandlersCommand.handlerArgument"))
                .with(RunOptions.HOSTS)
                .with(Option.flag(DROP, Messages.text("HandlersCommand.discardOption")))
                .with(HostCommands.READING)
                .example("suil handlers", Messages.text("HandlersCommand.listExample"))
                .example(
                        "suil handlers --node web-01.example.com --drop 'restart nginx'",
                        Messages.text("HandlersCommand.discardExample"));
    }

    @Override
    public int run(Invocation invocation) {
        boolean drop = invocation.has(DROP);
        Optional<String> handler = invocation.argument(0);
        if (handler.isPresent() && !drop) {
            throw CommandException.usage(
                    Messages.text("Arguments.unexpectedArgument", handler.get()),
                    Messages.text("HandlersCommand.discardHint", DROP));
        }
        Run run = drop ? RunOptions.of(invocation) : RunOptions.orAll(invocation);
        Map<String, List<String>> found = new TreeMap<>();
        return HostCommands.print(
                invocation,
                run,
                (hosts, listener) -> drop
                        ? hosts.dropHandlers(handler.orElse(null), found::put, listener)
                        : hosts.handlers(found::put, listener),
                () -> text(found, drop),
                Messages.text("HandlersCommand.noPendingHandlers"),
                json -> {
                    json.writeArrayFieldStart("handlers");
                    for (Map.Entry<String, List<String>> host : found.entrySet()) {
                        for (String handlerName : host.getValue()) {
                            String[] parts = handlerName.split("/", 2);
                            json.writeStartObject();
                            json.writeStringField("node", host.getKey());
                            json.writeStringField("module", parts[0]);
                            json.writeStringField("handler", parts[1]);
                            json.writeEndObject();
                        }
                    }
                    json.writeEndArray();
                });
    }

    private static String text(Map<String, List<String>> found, boolean drop) {
        List<List<String>> rows = new ArrayList<>();
        found.forEach((host, handlers) -> handlers.forEach(
                handler -> rows.add(List.of(host, TerminalSanitizer.inLine(handler), drop ? "dropped" : "pending"))));
        return Columns.of(rows);
    }
}
