package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace.NodeNames;
import dev.suil.Run;
import dev.suil.WorkspaceJson;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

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
            Directory directory = invocation.open().resolve(Run.all(), Map.of());
            // Ansible evaluates the templates in its variables, and prints every warning as an error.
            invocation.warn(directory.warnings().stream()
                    .filter(warning -> warning.code() != ProblemCode.WORKSPACE_TEMPLATE)
                    .toList());
            invocation.warn(exportedDefaults(directory));
            invocation.print(out -> WorkspaceJson.ansibleInventory(directory, out));
            return ExitCode.OK;
        }
        NodeNames nodes = invocation.open().nodes();
        if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.nodes(nodes, out));
        } else {
            invocation.page(Columns.of(nodes.list().stream()
                    .map(node -> List.of(node.name(), node.role()))
                    .toList()));
        }
        return invocation.end(nodes.problems());
    }

    /** The drafts of 0.6.0 have their defaults in {@code vars}. */
    private static List<Problem> exportedDefaults(Directory directory) {
        Set<String> names = new TreeSet<>();
        for (Node node : directory.nodes()) {
            Entries<Value> vars = node.config("vars").map(Mapping::entries).orElse(Entries.empty());
            vars.keys().stream().filter(name -> isDefault(vars.get(name))).forEach(names::add);
        }
        return names.isEmpty()
                ? List.of()
                : List.of(Problem.of(
                                ProblemCode.MODULE_UPGRADE,
                                null,
                                Messages.text("NodesCommand.defaults", String.join(", ", names)))
                        .withHint(Messages.text("NodesCommand.defaultsHint")));
    }

    private static boolean isDefault(@Nullable Value value) {
        if (value instanceof Mapping mapping
                && !mapping.entries().keys().stream()
                        .allMatch(key -> isDefault(mapping.entries().get(key)))) {
            return false;
        }
        return value != null
                && !(value instanceof Secret)
                && value.origin().file().matches("modules/(?!vars/).*")
                && (!(value instanceof Sequence list) || list.items().stream().allMatch(NodesCommand::isDefault));
    }
}
