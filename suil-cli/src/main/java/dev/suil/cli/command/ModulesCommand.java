package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.Columns;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.LayeredWorkspace.ModuleName;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code suil modules}: lists the modules of the workspace in run order. */
final class ModulesCommand implements Subcommand {

    private static final String GRAPH = "--graph";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ModulesCommand.summary"), Messages.text("ModulesCommand.details"))
                .with(Option.value(GRAPH, "mermaid|dot", Messages.text("ModulesCommand.graphOption")), Options.AS_JSON)
                .example("suil modules", Messages.text("ModulesCommand.listExample"))
                .example("suil modules --graph mermaid", Messages.text("ModulesCommand.graphExample"));
    }

    @Override
    public int run(Invocation invocation) {
        List<ModuleName> modules = WorkspaceFacade.layered(invocation.open()).modules();
        Optional<String> graph = invocation.option(GRAPH);
        if (graph.isPresent()) {
            invocation.out().print(graph(graph.get(), invocation, modules));
        } else if (invocation.json()) {
            invocation.printObject(json -> RecordJson.field("modules", modules, json));
        } else {
            invocation.page(Columns.of(modules.stream()
                    .map(module -> List.of(module.name(), module.source(), requires(module)))
                    .toList()));
        }
        return ExitCode.OK;
    }

    private static String graph(String language, Invocation invocation, List<ModuleName> modules) {
        if (invocation.json()) {
            throw CommandException.usage(Messages.text("ModulesCommand.excludeEachOther", GRAPH, Options.JSON), null);
        }
        return switch (language) {
            case "mermaid" -> mermaid(modules);
            case "dot" -> dot(modules);
            default ->
                throw CommandException.usage(
                        Messages.text("ModulesCommand.invalidGraph", GRAPH, language),
                        Suggest.hint(language, List.of("mermaid", "dot")));
        };
    }

    private static String requires(ModuleName module) {
        return module.requires().isEmpty()
                ? ""
                : Messages.text("ModulesCommand.requires", String.join(", ", module.requires()));
    }

    /**
     * Draws a Mermaid graph, which GitHub and GitLab can render. Arrows point from each module to those it requires.
     */
    private static String mermaid(List<ModuleName> modules) {
        Map<String, String> ids = new HashMap<>();
        StringBuilder text = new StringBuilder("graph LR\n");
        for (ModuleName module : modules) {
            ids.put(module.name(), "m" + ids.size()); // names such as 'end' are keywords in Mermaid
            text.append("    %s[\"%s\"]\n".formatted(ids.get(module.name()), module.name()));
        }
        for (ModuleName module : modules) {
            module.requires()
                    .forEach(required ->
                            text.append("    %s --> %s\n".formatted(ids.get(module.name()), ids.get(required))));
        }
        return text.toString();
    }

    /** Draws the same graph for Graphviz. */
    private static String dot(List<ModuleName> modules) {
        StringBuilder text = new StringBuilder("digraph modules {\n    rankdir=LR;\n    node [shape=box];\n");
        for (ModuleName module : modules) {
            text.append("    \"%s\";\n".formatted(module.name()));
        }
        for (ModuleName module : modules) {
            module.requires()
                    .forEach(required -> text.append("    \"%s\" -> \"%s\";\n".formatted(module.name(), required)));
        }
        return text.append("}\n").toString();
    }
}
