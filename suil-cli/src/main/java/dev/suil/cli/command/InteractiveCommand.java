package dev.suil.cli.command;

import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.interactive.Choice;
import dev.suil.cli.interactive.FilteringPicker;
import dev.suil.cli.interactive.LineReader;
import dev.suil.cli.interactive.PlainPicker;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.process.RawTerminal;
import dev.suil.cli.process.ShutdownHook;
import dev.suil.cli.render.RunText;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code suil} without a command: asks for a role, shows its run, and asks before it applies the run. It can also show
 * what the run would change. It runs ordinary suil commands for this, and prints each command.
 */
public final class InteractiveCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("InteractiveCommand.summary"), "");
    }

    @Override
    public int run(Invocation invocation) {
        ProcessContext context = invocation.context();
        if (!context.inTerminal() || !context.terminal()) {
            throw CommandException.usage(
                    Messages.text("InteractiveCommand.noTerminal"), Messages.text("InteractiveCommand.noTerminalHint"));
        }
        LineReader lines = new LineReader(context.in(), invocation.text());
        // After Ctrl-C, the cursor is still on the prompt line.
        try (ShutdownHook line =
                new ShutdownHook(() -> invocation.text().append('\n').flush())) {
            while (true) {
                Optional<String> role = role(invocation, lines);
                if (role.isEmpty()) {
                    return ExitCode.OK;
                }
                Optional<Integer> end = ask(invocation, command(invocation, role.get()), lines);
                if (end.isPresent()) {
                    return end.get();
                }
            }
        }
    }

    /**
     * Shows the run, then does what the user chooses. Returns the exit code, or empty if the user wants another role.
     */
    private static Optional<Integer> ask(Invocation invocation, List<String> apply, LineReader lines) {
        int shown = suil(invocation, apply);
        while (true) {
            boolean good = shown == ExitCode.OK;
            String menu = good
                    ? Messages.text("InteractiveCommand.menu")
                    : Messages.text("InteractiveCommand.menuAfterError");
            String answer = lines.ask(menu).orElse("q");
            if (answer.equals("q")) {
                return Optional.of(shown);
            } else if (answer.equals("r")) {
                return Optional.empty();
            } else if (answer.equals("d") && good) {
                int ignored = suil(invocation, apply, "--dry-run"); // the command has reported its own problems
            } else if (answer.equals("a") && good) {
                Optional<Integer> applied = apply(invocation, apply, lines);
                if (applied.isPresent()) {
                    return applied;
                }
                invocation.text().print(Messages.text("InteractiveCommand.nothingApplied"));
            } else {
                invocation
                        .text()
                        .print(Messages.text("InteractiveCommand.unknownAnswer", good ? "d, a, r" : "r", answer));
            }
        }
    }

    /** Returns the exit code, or empty without a yes. A yes covers only the reviewed removals that a plan has shown. */
    private static Optional<Integer> apply(Invocation invocation, List<String> apply, LineReader lines) {
        String role = apply.get(2);
        Run run = apply.contains("--scope") ? Run.role(role).scope(Run.Scope.WORKSPACE) : Run.role(role);
        if (Suil.preview(invocation.open(), run).nodes().stream()
                .anyMatch(node -> node.find("deployment.prune", Object.class)
                        .map(String::valueOf)
                        .filter("reviewed"::equalsIgnoreCase)
                        .isPresent())) {
            try (TemporaryPlan plan = new TemporaryPlan()) {
                int ignored = suil(
                        invocation, apply, "--dry-run", "--out", plan.file().toString());
                int removals = plan.removals();
                if (removals > 0) {
                    return isYes(
                                    lines,
                                    Messages.text(
                                            "InteractiveCommand.removalsPrompt",
                                            role,
                                            Messages.count(removals, "leftover")))
                            ? Optional.of(suil(
                                    invocation,
                                    List.of("apply", "--plan", plan.file().toString()),
                                    "--confirm"))
                            : Optional.empty();
                }
            }
        }
        return isYes(lines, Messages.text("InteractiveCommand.confirmPrompt", role))
                ? Optional.of(suil(invocation, apply, "--confirm"))
                : Optional.empty();
    }

    private static boolean isYes(LineReader lines, String question) {
        return lines.ask(question).orElse("").equals("yes");
    }

    /** The command for a role. Its lookups search the whole workspace if they find nothing in the role. */
    private static List<String> command(Invocation invocation, String role) {
        List<Problem> problems;
        try {
            problems = invocation.open().resolve(Run.role(role)).problems();
        } catch (SuilException e) {
            problems = e.problems();
        }
        if (problems.stream().noneMatch(problem -> problem.code() == ProblemCode.LOOKUP_EMPTY)) {
            return List.of("apply", "--role", role);
        }
        invocation.text().println(Messages.text("InteractiveCommand.wholeWorkspace", role));
        return List.of("apply", "--role", role, "--scope", "workspace");
    }

    private static Optional<String> role(Invocation invocation, LineReader lines) {
        Map<String, Integer> roles = new TreeMap<>();
        for (String role :
                WorkspaceFacade.layered(invocation.open()).nodes().roles().values()) {
            roles.merge(role, 1, Integer::sum);
        }
        if (roles.isEmpty()) {
            throw new CommandException(ExitCode.DATA, Messages.text("InteractiveCommand.noNodes"), RunText.NO_NODES);
        }
        List<Choice> choices = new ArrayList<>();
        roles.forEach((role, nodes) -> choices.add(new Choice(role, Messages.count(nodes, "node"))));
        ProcessContext context = invocation.context();
        String kind = context.env().getOrDefault("TERM", "");
        if (!kind.isBlank() && !kind.equals("dumb")) {
            Optional<RawTerminal> raw = RawTerminal.open();
            if (raw.isPresent()) {
                try (RawTerminal open = raw.get()) {
                    return new FilteringPicker(context.in(), invocation.text(), invocation.terminal())
                            .pick("role", choices);
                }
            }
        }
        return new PlainPicker(lines, invocation.text()).pick("role", choices);
    }

    private static int suil(Invocation invocation, List<String> command, String... more) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(more));
        invocation.text().print("\n" + invocation.colours().faint("$ suil " + String.join(" ", words)) + "\n");
        invocation.text().flush();
        if (invocation.verbosity() != 0) {
            words.add(invocation.verbosity() > 0 ? Options.VERBOSE : Options.QUIET);
        }
        return invocation.suil().run(words, invocation.context().in(invocation.workspace()));
    }
}
