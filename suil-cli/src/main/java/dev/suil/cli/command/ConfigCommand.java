package dev.suil.cli.command;

import dev.suil.Directory;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceJson;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.render.Columns;
import dev.suil.cli.render.RunText;
import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code suil config}: shows the configuration of every node in a run, without connecting. */
final class ConfigCommand implements Subcommand {

    private static final String ORIGINS = "--origins";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("ConfigCommand.summary"), Messages.text("ConfigCommand.details"))
                .with(RunOptions.ALL)
                .with(Option.flag(ORIGINS, Messages.text("ConfigCommand.originsOption")), Options.AS_JSON)
                .maybeTaking("PATH", Messages.text("ConfigCommand.pathArgument"))
                .example("suil config --node web-01.example.com", Messages.text("ConfigCommand.nodeExample"))
                .example("suil config --role web --origins", Messages.text("ConfigCommand.originsExample"))
                .example(
                        "suil config --node web-01.example.com nginx.port", Messages.text("ConfigCommand.valueExample"))
                .example("suil config --all nginx.port", Messages.text("ConfigCommand.allNodesExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Optional<KeyPath> path = invocation.argument(0).map(Paths::parse);
        Run run = RunOptions.of(invocation);
        if (path.isPresent() && invocation.has(ORIGINS)) {
            throw CommandException.usage(
                    Messages.text("ConfigCommand.conflictsWithPath", ORIGINS),
                    Messages.text("ConfigCommand.explainHint"));
        }
        OpenWorkspace workspace = path.isPresent()
                ? invocation.nix(run).inAnyOrder()
                : SuilRun.of(
                                invocation.open(),
                                run,
                                RunSettings.defaults()
                                        .withNixWorkers(invocation.settings().nixWorkers()))
                        .workspace();
        Directory directory =
                path.isPresent() ? WorkspaceFacade.preview(workspace, run, path.get()) : Suil.preview(workspace, run);
        if (directory.nodes().isEmpty()) {
            SuilException.throwIfAny(directory.problems());
        }
        if (path.isPresent() || !invocation.json()) {
            invocation.warn(directory.warnings());
        }
        if (path.isPresent()) {
            part(workspace, directory, path.get(), invocation);
        } else if (invocation.json() && invocation.has(ORIGINS)) {
            invocation.print(out -> WorkspaceJson.configWithOrigins(workspace, directory, out));
        } else if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.config(workspace, directory, out));
        } else {
            invocation.pageData(new RunText(invocation.colours(), invocation.width())
                    .configuration(directory, invocation.has(ORIGINS)));
        }
        return invocation.end(directory.problems());
    }

    private static void part(OpenWorkspace workspace, Directory directory, KeyPath path, Invocation invocation) {
        boolean one = directory.run().namedNodes().size() == 1;
        Map<String, Value> values = new LinkedHashMap<>();
        directory.nodes().forEach(node -> node.get(path).ifPresent(value -> values.put(node.name(), value)));
        if (values.isEmpty()) {
            throw CommandException.usage(
                    one
                            ? Messages.text(
                                    "ConfigCommand.noValueOnNode",
                                    directory.run().name(),
                                    path)
                            : Messages.text("WorkspaceJson.noValue", path),
                    Paths.hint(directory.nodes(), path));
        } else if (invocation.json()) {
            invocation.print(out -> WorkspaceJson.configAt(workspace, directory, path, out));
        } else if (one) {
            invocation.pageData(YamlWriter.bare(values.values().iterator().next()));
        } else {
            List<List<String>> rows = new ArrayList<>();
            values.forEach((node, value) ->
                    rows.add(List.of(node, YamlWriter.bare(value).strip())));
            invocation.page(Columns.of(rows, invocation.width()));
        }
    }
}
