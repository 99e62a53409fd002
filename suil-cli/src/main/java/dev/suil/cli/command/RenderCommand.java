package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.facts.HostFacts;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.LoadedModule.Rendering;
import dev.suil.internal.module.ModuleLoader;
import dev.suil.internal.problem.Harmless;
import dev.suil.internal.text.Messages;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.record.FactsFolder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
        invocation.warn(directory.warnings());
        Node resolved = directory.nodes().get(0);
        String code = resolved.modules().stream()
                .filter(one -> one.name().equals(module))
                .findFirst()
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("RenderCommand.moduleNotOnNode", node, module),
                        Messages.text("RenderCommand.modules", String.join(", ", resolved.moduleNames()))))
                .code();
        @Nullable OsFacts os = resolved.os();
        if (os == null) {
            throw CommandException.usage(
                    Messages.text("RenderCommand.osNotKnown", node), Messages.text("RenderCommand.factsHint", node));
        }
        LoadedModule loaded = new ModuleLoader(workspace)
                .load(code)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("RenderCommand.moduleDataOnly", module),
                        Messages.text("RenderCommand.noTemplates")));
        FactsFolder facts = new FactsFolder(invocation.workspace());
        NodeContext context = new NodeContext(
                        node, resolved.role(), os, HostFacts.orStandIn(node, os, facts.host(node)))
                .labelled(resolved.labels());
        Mapping configuration = resolved.config(module).orElseGet(() -> new Mapping(Entries.empty(), Origin.file("")));
        List<Rendering> renderings = loaded.assuming(facts.named(node).getOrDefault(module, Map.of()))
                .render(invocation.argument(1).orElseThrow(), configuration, context);
        for (Rendering rendering : renderings) {
            if (renderings.size() > 1) {
                invocation.out().println("==> " + rendering.use() + " <==");
            }
            boolean terminal = invocation.context().terminal();
            invocation.out().print(terminal ? Harmless.onTerminal(rendering.text()) : rendering.text());
        }
        return ExitCode.OK;
    }
}
