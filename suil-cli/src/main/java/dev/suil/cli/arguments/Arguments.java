package dev.suil.cli.arguments;

import dev.suil.cli.process.CommandException;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** A command's options and positional arguments. */
public final class Arguments {

    private final ParseResult parsed;
    private final List<String> positionals;

    private Arguments(ParseResult parsed) {
        this.parsed = parsed;
        this.positionals = positionals(parsed.commandSpec());
    }

    /**
     * Parses {@code words}.
     *
     * @throws CommandException for invalid usage
     */
    public static Arguments read(Definition definition, List<String> words) {
        return read(definition.commandLine(), words);
    }

    /**
     * Parses the options before the first non-option word. That word and all words after it are the
     * {@link #positionals}.
     */
    public static Arguments readLeading(Definition definition, List<String> words) {
        return read(definition.commandLine().setStopAtPositional(true), words);
    }

    private static Arguments read(CommandLine command, List<String> words) {
        // A value may start with '@' without naming an argument file. Repeated flags are harmless.
        command.setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
        try {
            Arguments arguments = new Arguments(command.parseArgs(words.toArray(String[]::new)));
            arguments.parsed.matchedOptions().forEach(Arguments::refuseSecondValue);
            return arguments;
        } catch (UnmatchedArgumentException e) {
            String word = e.getUnmatched().get(0);
            throw e.isUnknownOption()
                    ? unknownOption(word, command.getCommandSpec(), words)
                    : CommandException.usage(Messages.text("Arguments.unexpectedArgument", word), hint(word, command));
        } catch (MissingParameterException e) {
            throw missing(e.getMissing().get(0));
        } catch (ParameterException e) {
            throw CommandException.usage(String.valueOf(e.getMessage()), null);
        }
    }

    /**
     * Rejects short options after the program name, when the positional arguments form a command. Otherwise, suil would
     * consume the {@code -v} in {@code grep -v} and run a different command than the user intended.
     */
    public void refuseLettersAfterProgram(Definition definition) {
        List<String> words = parsed.originalArgs();
        int end = words.contains("--") ? words.indexOf("--") : words.size();
        int escaped = Math.max(0, words.size() - end - 1);
        if (positionals.size() <= escaped || positionals.get(0).contains(" ")) {
            return;
        }
        for (String word : readLeading(definition, words.subList(0, end)).positionals()) {
            if (word.matches("-[A-Za-z].*")) {
                throw CommandException.usage(
                        Messages.text("Arguments.ambiguousOption", word, positionals.get(0)),
                        Messages.text("Arguments.separatorHint", positionals.get(0), word));
            }
        }
    }

    private static void refuseSecondValue(OptionSpec option) {
        if (!option.isMultiValue()
                && option.arity().max() > 0
                && option.originalStringValues().size() > 1) {
            throw CommandException.usage(Messages.text("Arguments.repeatedOption", option.longestName()), null);
        }
    }

    private static CommandException unknownOption(String word, CommandSpec command, List<String> words) {
        String name = word.replaceFirst("=.*", "");
        List<String> before = positionals(command);
        boolean ofAnotherCommand = !before.isEmpty()
                && words.indexOf(before.get(0)) < words.indexOf(word)
                && command.positionalParameters().stream()
                        .anyMatch(positional -> positional.arity().isVariable());
        List<String> known = command.options().stream()
                .map(OptionSpec::longestName)
                .filter(option -> option.startsWith("--"))
                .toList();
        return CommandException.usage(
                Messages.text("Arguments.unknownOption", name),
                ofAnotherCommand
                        ? Messages.text("Arguments.separatorHint", before.get(0), word)
                        : OtherTools.option(name, known)
                                .or(() -> Suggest.didYouMean(name, known))
                                .orElse(null));
    }

    private static @Nullable String hint(String word, CommandLine command) {
        if (command.getCommandSpec().findOption("--role") == null) {
            return null;
        } else if (word.matches(".*\\.ya?ml")) {
            return Messages.text("Arguments.noPlaybooks");
        }
        return word.equals("all")
                ? Messages.text("Suggest.didYouMean", "--all")
                : Messages.text("Arguments.selectorHint", word);
    }

    private static CommandException missing(ArgSpec missing) {
        return CommandException.usage(
                missing instanceof OptionSpec option
                        ? Messages.text("Arguments.optionNeedsValue", option.longestName(), option.paramLabel())
                        : Messages.text("Arguments.argumentMissing", missing.paramLabel()),
                // In Ansible, -C starts a dry run.
                missing instanceof OptionSpec named && named.longestName().equals("-C")
                        ? Messages.text("Arguments.folderOrDryRun")
                        : null);
    }

    private static List<String> positionals(CommandSpec command) {
        return command.positionalParameters().stream()
                .map(PositionalParamSpec::originalStringValues)
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the option {@code name} is set. */
    public boolean has(String name) {
        return parsed.hasMatchedOption(name);
    }

    /** The value of an option. */
    public Optional<String> value(String name) {
        return values(name).stream().findFirst();
    }

    /** The values of a repeatable option, in order. */
    public List<String> values(String name) {
        return has(name) ? parsed.matchedOption(name).originalStringValues() : List.of();
    }

    /** The positional arguments, in order. */
    public List<String> positionals() {
        return positionals;
    }

    /** The positional argument at {@code position}. */
    public Optional<String> positional(int position) {
        return position < positionals.size() ? Optional.of(positionals.get(position)) : Optional.empty();
    }
}
