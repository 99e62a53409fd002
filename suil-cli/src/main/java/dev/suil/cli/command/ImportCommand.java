package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.List;

/** {@code suil import}: writes data for hosts that another tool manages. Each source has a class of its own. */
final class ImportCommand implements Subcommand {

    private static final String ANSIBLE = "ansible";
    private static final String HOST = "host";

    @Override
    public Definition definition() {
        return Definition.of(
                        Messages.text("ImportCommand.summary"),
                        Messages.text("ImportCommand.details", ImportAnsible.DETAILS, ImportHost.DETAILS))
                .with(Options.AS_JSON)
                .with(ImportAnsible.OPTIONS)
                .with(ImportHost.OPTIONS)
                .taking("ansible|host", Messages.text("ImportCommand.kindArgument"))
                .taking("INVENTORY|NODE", Messages.text("ImportCommand.sourceArgument"))
                .example("suil import ansible hosts.ini", Messages.text("ImportCommand.ansibleExample"))
                .example(
                        "suil import ansible hosts.ini --playbook site.yml",
                        Messages.text("ImportCommand.playbookExample"))
                .example("suil import host web-01.example.com", Messages.text("ImportCommand.hostExample"));
    }

    @Override
    public int run(Invocation invocation) {
        String source = invocation.argument(0).orElseThrow();
        return switch (source) {
            case ANSIBLE -> ImportAnsible.run(invocation);
            case HOST -> ImportHost.run(invocation);
            default ->
                throw CommandException.usage(
                        Messages.text("ImportCommand.unknownKind", source),
                        Suggest.hint(source, List.of(ANSIBLE, HOST)));
        };
    }
}
