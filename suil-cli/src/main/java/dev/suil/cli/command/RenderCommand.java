package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.RenderedTemplate;
import java.util.List;

/** {@code suil render}: prints a rendered template for a node. */
final class RenderCommand implements Subcommand {

    private static final String NODE = "--node";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("RenderCommand.summary"), Messages.text("RenderCommand.details"))
                .taking("MODULE", Messages.text("RenderCommand.module"))
                .taking("TEMPLATE", Messages.text("RenderCommand.templateArgument"))
                .with(Option.value(NODE, "NODE", Messages.text("RenderCommand.node")))
                .example(
                        "suil render nginx nginx.conf --node web-01.example.com",
                        Messages.text("RenderCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        String module = invocation.argument(0).orElseThrow();
        String node = invocation
                .option(NODE)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("RenderCommand.nodeMissing"), Messages.text("RenderCommand.nodeMissingHint")));
        OpenWorkspace workspace = invocation.open();
        Directory directory = workspace.resolve(Run.node(node));
        invocation.warn(directory.warnings().stream()
                .filter(warning -> warning.code() != ProblemCode.PHASE_UNKNOWN)
                .toList());
        List<RenderedTemplate> renderings = RenderedTemplate.of(
                workspace,
                directory.nodes().get(0),
                module,
                invocation.argument(1).orElseThrow());
        invocation.warn(renderings.stream()
                .flatMap(rendering -> rendering.warnings().stream())
                .distinct()
                .toList());
        for (RenderedTemplate rendering : renderings) {
            if (renderings.size() > 1) {
                invocation.out().println("==> " + rendering.use().orElse("") + " <==");
            }
            boolean terminal = invocation.context().terminal();
            invocation.out().print(terminal ? TerminalSanitizer.onTerminal(rendering.text()) : rendering.text());
        }
        return ExitCode.OK;
    }
}
