package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.WorkspaceJson;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace.NodeNames;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Map;

/** {@code suil nodes}: lists the nodes of the workspace and their roles. */
final class NodesCommand implements Subcommand {

    private static final String ANSIBLE = "--ansible";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("NodesCommand.summary"), Messages.text("NodesCommand.details"))
                .with(Options.AS_JSON, Option.flag(ANSIBLE, Messages.text("NodesCommand.inventoryOption")))
                .example("suil nodes", Messages.text("NodesCommand.listExample"))
                .example("suil nodes --ansible", Messages.text("NodesCommand.inventoryExample"));
    }

    @Override
    public int run(Invocation invocation) {
        if (invocation.has(ANSIBLE)) {
            Directory directory = WorkspaceFacade.layered(invocation.open()).resolve(Run.all(), Map.of());
            invocation.warn(directory.warnings());
            invocation.print(out -> WorkspaceJson.ansibleInventory(directory, out));
            return ExitCode.OK;
        }
        OpenWorkspace workspace = invocation.open();
        NodeNames nodes = WorkspaceFacade.layered(workspace).nodes();
        if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.nodes(workspace, out));
        } else {
            invocation.page(Columns.of(nodes.roles().entrySet().stream()
                    .map(node -> List.of(node.getKey(), node.getValue()))
                    .toList()));
        }
        return invocation.end(nodes.problems());
    }
}
