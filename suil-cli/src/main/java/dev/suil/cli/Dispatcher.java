package dev.suil.cli;

import dev.suil.SuilException;
import dev.suil.cli.arguments.Arguments;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.arguments.OtherTools;
import dev.suil.cli.command.Commands;
import dev.suil.cli.command.InteractiveCommand;
import dev.suil.cli.command.Invocation;
import dev.suil.cli.command.Options;
import dev.suil.cli.command.Subcommand;
import dev.suil.cli.help.ManualHelp;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.ProcessContext;
import dev.suil.cli.render.HelpText;
import dev.suil.cli.render.WrappingStream;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the command named in the arguments, and turns errors into messages and an exit code. */
final class Dispatcher {

    private static final String VERSION = "--version";

    /** The options that are valid before the command name. */
    private static final Definition LEADING = Definition.of("", "")
            .with(Options.COMMON)
            .with(Option.flag(VERSION, "").orLetter("-V"))
            .maybeTakingAll("COMMAND", "");

    private final ProcessContext context;
    private final PrintStream out;
    private final PrintStream err;
    private final ErrorPrinter errors;

    Dispatcher(ProcessContext context, PrintStream out, PrintStream err) {
        this.context = context;
        this.out = out;
        this.err = new WrappingStream(err, context::errWidth);
        this.errors = new ErrorPrinter(out, this.err, context);
    }

    int run(List<String> args) {
        @Nullable String name = null;
        try {
            Arguments leading = Arguments.readLeading(LEADING, args);
            List<String> words = leading.positionals();
            if (leading.has(VERSION)) {
                out.println("suil " + Main.version());
                return ExitCode.OK;
            } else if (words.isEmpty()) {
                return leading.has(Options.HELP) ? help(words, leading) : run("", new InteractiveCommand(), args);
            } else if (words.get(0).equals("help")) {
                return help(topic(words.subList(1, words.size())), leading);
            }
            Subcommand command = command(words.get(0));
            name = words.get(0);
            List<String> rest = new ArrayList<>(args);
            rest.remove(args.size() - words.size());
            return run(name, command, rest);
        } catch (CommandException e) {
            return errors.report(e, name, asksForJson(args));
        }
    }

    private int run(String name, Subcommand command, List<String> args) {
        Definition definition = command.definition().with(Options.COMMON);
        Arguments parsed = Arguments.read(definition, args);
        if (name.equals("exec")) {
            parsed.refuseLettersAfterProgram(definition);
        }
        if (parsed.has(Options.HELP)) {
            return help(List.of(name), parsed);
        }
        boolean json = parsed.has(Options.JSON);
        @Nullable Invocation invocation = null;
        try {
            invocation = new Invocation(parsed, context, out, err, directory(parsed), Main::run, null);
            return command.run(invocation);
        } catch (CommandException e) {
            return errors.report(e, name, json);
        } catch (SecretException e) {
            return errors.report(new CommandException(ExitCode.DATA, String.valueOf(e.getMessage()), null), null, json);
        } catch (SuilException e) {
            Optional<CommandException> rejected = CommandException.rejected(e);
            if (rejected.isPresent()) {
                return errors.report(rejected.get(), name, json);
            }
            errors.report(e.problems(), invocation == null ? null : invocation.workspace(), json);
            return ExitCode.of(e.problems());
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            return errors.report(e);
        }
    }

    /** Whether {@code words} contain {@code --json}. The arguments may be invalid. */
    private static boolean asksForJson(List<String> words) {
        int end = words.indexOf("--");
        return (end < 0 ? words : words.subList(0, end)).contains(Options.JSON);
    }

    /** The words after {@code help}, without the options that every command takes. */
    private static List<String> topic(List<String> words) {
        List<String> topic = new ArrayList<>(words);
        int directory = topic.indexOf(Options.DIRECTORY);
        if (directory >= 0) {
            topic.subList(directory, Math.min(directory + 2, topic.size())).clear();
        }
        Options.COMMON.forEach(option -> topic.removeAll(option.names()));
        topic.remove(Options.JSON);
        return topic.isEmpty() && !words.isEmpty() ? List.of("cli", "help") : topic;
    }

    private int help(List<String> words, Arguments parsed) {
        HelpText help = new HelpText(context.width());
        if (words.isEmpty()) {
            Map<String, Definition> commands = new LinkedHashMap<>();
            Commands.NAMES.forEach(name -> commands.put(name, command(name).definition()));
            out.print(help.overview(commands));
            return ExitCode.OK;
        }
        String first = words.get(0);
        Optional<String> usage = Commands.named(first)
                .map(command -> help.of(first, command.definition().with(Options.COMMON))
                        + ManualHelp.otherMeanings(first, help.width()));
        if (usage.isPresent() && words.size() == 1) {
            out.print(usage.get());
            return ExitCode.OK;
        }
        ManualHelp manual = new ManualHelp(Commands.NAMES, help.width());
        Optional<String> text = manual.explain(words);
        if (text.isEmpty() && usage.isPresent()) {
            // Either an action of the command, as in 'secrets check', or a question that starts with its name.
            boolean isAction = words.size() == 2 && usage.get().contains(words.get(1));
            out.print(usage.get() + (isAction ? "" : "\n" + manual.search(words)));
        } else {
            new Invocation(parsed, context, out, err, context.directory(), Main::run, null)
                    .pageData(text.orElseGet(() -> manual.search(words)));
        }
        return ExitCode.OK;
    }

    private static Subcommand command(String name) {
        return Commands.named(name)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("Dispatcher.unknownCommand", name), unknownCommandHint(name)));
    }

    /** A name from the manual can also be a misspelt command, as {@code node} is, so the hint names both. */
    private static String unknownCommandHint(String name) {
        Optional<String> command = OtherTools.command(name).or(() -> Suggest.didYouMean(name, Commands.NAMES));
        Optional<String> help = new ManualHelp(Commands.NAMES, Integer.MAX_VALUE).hint(name);
        return help.map(text -> command.map(first -> first + "\n  ").orElse("") + text)
                .or(() -> command)
                .orElseGet(() -> Suggest.hint(name, Commands.NAMES));
    }

    private Path directory(Arguments parsed) {
        String name = parsed.value(Options.DIRECTORY).orElse("");
        try {
            Path directory = context.directory().resolve(name).normalize();
            if (!Files.isDirectory(directory)) {
                throw CommandException.usage(Messages.text("Dispatcher.noSuchFolder", name), null);
            }
            return directory;
        } catch (InvalidPathException e) {
            throw CommandException.usage(Messages.text("Dispatcher.invalidPath", name), null);
        }
    }
}
