package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.ReportFormat;
import dev.suil.cli.render.RunsText;
import dev.suil.cli.render.TimelineHtml;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.PastRun;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RunsDiff;
import dev.suil.ssh.RunsJson;
import dev.suil.ssh.internal.report.RunReport;
import java.util.List;

/** {@code suil runs}: shows recorded runs. */
final class RunsCommand implements Subcommand {

    private static final String NODE = "--node";
    private static final String HTML = "--html";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("RunsCommand.summary"), Messages.text("RunsCommand.details"))
                .maybeTaking("list|show|diff", Messages.text("RunsCommand.actionArgument"))
                .maybeTaking("RUN", Messages.text("RunsCommand.runArgument"))
                .maybeTaking("RUN", Messages.text("RunsCommand.newerRunArgument"))
                .with(
                        Option.value(NODE, "NODE", Messages.text("RunsCommand.nodeOption")),
                        ReportOptions.DIFF,
                        ReportOptions.FORMAT,
                        Option.flag(HTML, Messages.text("RunsCommand.htmlOption")),
                        Options.AS_JSON)
                .example("suil runs", Messages.text("RunsCommand.listExample"))
                .example("suil runs show last", Messages.text("RunsCommand.showExample"))
                .example("suil runs diff", Messages.text("RunsCommand.diffExample"));
    }

    @Override
    public int run(Invocation invocation) {
        String verb = invocation.argument(0).orElse("list");
        if (invocation.has(HTML) && (!verb.equals("show") || invocation.json())) {
            throw CommandException.usage(Messages.text("RunsCommand.onlyWithShow", HTML, Options.JSON), null);
        }
        for (Option option : List.of(ReportOptions.DIFF, ReportOptions.FORMAT)) {
            if (invocation.has(option.name()) && !verb.equals("show")) {
                throw CommandException.usage(
                        Messages.text("RunsCommand.onlyWithShow", option.name(), Options.JSON), null);
            }
        }
        PastRuns runs = PastRuns.of(invocation.workspace());
        switch (verb) {
            case "list" -> list(runs, invocation);
            case "show" -> show(find(runs, invocation, 1, 0), invocation);
            case "diff" -> diff(runs, invocation);
            default ->
                throw CommandException.usage(
                        Messages.text("RunsCommand.unknownAction", verb),
                        Suggest.hint(verb, List.of("list", "show", "diff")));
        }
        return ExitCode.OK;
    }

    private static void list(PastRuns runs, Invocation invocation) {
        String node = invocation.option(NODE).orElse(null);
        List<PastRun> listed = runs.list().stream()
                .filter(run -> node == null || run.results().containsKey(node))
                .toList();
        if (invocation.json()) {
            invocation.print(out -> RunsJson.list(listed, out));
        } else {
            invocation.page(RunsText.list(listed, invocation.width(), invocation.times()));
        }
    }

    private static void show(PastRun run, Invocation invocation) {
        List<String> nodes = nodes(invocation, List.copyOf(run.results().keySet()), run.name());
        if (invocation.json()) {
            invocation.print(out -> RunsJson.show(run, nodes, out));
            return;
        }
        ReportFormat format = invocation.has(HTML)
                ? ReportFormat.HTML
                : ReportOptions.format(invocation).orElse(ReportFormat.TEXT);
        boolean verbose = format == ReportFormat.TEXT && invocation.verbosity() > 0;
        RunReport report = new RunReport(
                run, nodes, invocation.workspace(), invocation.width(), ReportOptions.diffs(invocation), verbose);
        List<String> heading = RunsText.heading(run, invocation.times());
        invocation.pageData(
                switch (format) {
                    case TEXT -> report.text(heading, invocation.colours());
                    case MARKDOWN -> report.markdown(heading);
                    case HTML -> report.html(heading, TimelineHtml.of(run, nodes));
                });
    }

    private static void diff(PastRuns runs, Invocation invocation) {
        // If there is only one name, compare that run with the last one.
        boolean two = invocation.argument(2).isPresent();
        PastRun from = find(runs, invocation, 1, 1);
        PastRun to = two ? find(runs, invocation, 2, 0) : found(runs, PastRuns.LAST, 0);
        RunsDiff all = RunsDiff.of(from, to);
        List<String> nodes = nodes(
                invocation,
                all.nodes().stream().map(RunsDiff.NodeDiff::name).toList(),
                Messages.text("RunsCommand.eitherRun", from.name(), to.name()));
        RunsDiff diff = all.only(nodes);
        if (invocation.json()) {
            invocation.print(out -> RunsJson.diff(diff, out));
        } else {
            invocation.page(RunsText.diff(diff, invocation.colours()));
        }
    }

    private static List<String> nodes(Invocation invocation, List<String> all, String run) {
        String node = invocation.option(NODE).orElse(null);
        if (node == null) {
            return all;
        } else if (!all.contains(node)) {
            throw CommandException.usage(Messages.text("RunsCommand.noNode", node, run), Suggest.hint(node, all));
        }
        return List.of(node);
    }

    private static PastRun find(PastRuns runs, Invocation invocation, int position, int age) {
        return found(
                runs,
                invocation.argument(position).orElse(PastRuns.LAST),
                invocation.argument(position).isPresent() ? 0 : age);
    }

    /**
     * The run called {@code name}. If {@code age} is not 0, the run that is {@code age} runs older than the last one.
     */
    private static PastRun found(PastRuns runs, String name, int age) {
        if (runs.list().size() <= age) {
            throw CommandException.usage(
                    runs.list().isEmpty()
                            ? Messages.text("RunsCommand.noRuns")
                            : Messages.text("RunsCommand.onlyOneRun"),
                    Messages.text("RunsCommand.noRunsHint"));
        } else if (age > 0) {
            return runs.list().get(age);
        }
        return runs.find(name)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("RunsCommand.noRun", name),
                        Suggest.didYouMean(
                                        name,
                                        runs.list().stream().map(PastRun::name).toList())
                                .orElse(Messages.text("RunOptions.listRunsHint"))));
    }
}
