package dev.suil.cli.arguments;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The options and arguments of a command, and its help.
 *
 * @param summary one sentence, for the list of commands
 * @param details a longer description, for the command's help
 * @param options in the order shown in the help
 * @param positionals the positional arguments, in order
 * @param examples common uses
 */
public record Definition(
        String summary, String details, List<Option> options, List<Positional> positionals, List<Example> examples) {

    /**
     * A positional argument.
     *
     * @param required required arguments come first
     * @param many whether it can be repeated; only the last argument can
     */
    public record Positional(String label, boolean required, boolean many, String description) {}

    /**
     * A command line and its purpose.
     *
     * @param line as the user types it, including {@code suil}
     */
    public record Example(String line, String purpose) {}

    public Definition {
        options = List.copyOf(options);
        positionals = List.copyOf(positionals);
        examples = List.copyOf(examples);
    }

    /** A command without options or arguments. */
    public static Definition of(String summary, String details) {
        return new Definition(summary, details, List.of(), List.of(), List.of());
    }

    /** Adds options. */
    public Definition with(Option... more) {
        return with(List.of(more));
    }

    /** Adds options. */
    public Definition with(List<Option> more) {
        List<Option> longer = new ArrayList<>(options);
        longer.addAll(more);
        return new Definition(summary, details, longer, positionals, examples);
    }

    /** Adds a required argument. */
    public Definition taking(String label, String description) {
        return plus(new Positional(label, true, false, description));
    }

    /** Adds one or more arguments at the end. */
    public Definition takingAll(String label, String description) {
        return plus(new Positional(label, true, true, description));
    }

    /** Adds an optional argument. */
    public Definition maybeTaking(String label, String description) {
        return plus(new Positional(label, false, false, description));
    }

    /** Adds any number of optional arguments at the end. */
    public Definition maybeTakingAll(String label, String description) {
        return plus(new Positional(label, false, true, description));
    }

    /** Adds an example. */
    public Definition example(String line, String purpose) {
        List<Example> longer = new ArrayList<>(examples);
        longer.add(new Example(line, purpose));
        return new Definition(summary, details, options, positionals, longer);
    }

    /** Converts this definition for picocli. Use the result only once: picocli stores the parsed arguments in it. */
    CommandLine commandLine() {
        CommandSpec spec = CommandSpec.create();
        options.forEach(option -> spec.addOption(spec(option)));
        for (int i = 0; i < positionals.size(); i++) {
            spec.addPositional(spec(i, positionals.get(i)));
        }
        return new CommandLine(spec);
    }

    private static OptionSpec spec(Option option) {
        OptionSpec.Builder builder = OptionSpec.builder(option.names().toArray(String[]::new));
        return switch (option.kind()) {
            case FLAG ->
                builder.arity("0")
                        .type(boolean.class)
                        .usageHelp(option.name().equals("--help"))
                        .build();
            case VALUE -> builder.type(String.class).paramLabel(option.label()).build();
            case VALUES ->
                builder.type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel(option.label())
                        .build();
        };
    }

    private static PositionalParamSpec spec(int index, Positional positional) {
        String least = positional.required() ? "1" : "0";
        return PositionalParamSpec.builder()
                .index(positional.many() ? index + "..*" : Integer.toString(index))
                .arity(positional.many() ? least + "..*" : least + "..1")
                .required(positional.required())
                .type(positional.many() ? List.class : String.class)
                .auxiliaryTypes(String.class)
                .paramLabel(positional.label())
                .build();
    }

    /** The option called {@code name}. */
    public Optional<Option> option(String name) {
        for (Option option : options) {
            if (option.names().contains(name)) {
                return Optional.of(option);
            }
        }
        return Optional.empty();
    }

    private Definition plus(Positional positional) {
        List<Positional> longer = new ArrayList<>(positionals);
        longer.add(positional);
        return new Definition(summary, details, options, longer, examples);
    }
}
