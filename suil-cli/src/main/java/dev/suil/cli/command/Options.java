package dev.suil.cli.command;

import dev.suil.cli.arguments.Option;
import dev.suil.internal.support.text.Messages;
import java.util.List;

/** Options shared by several commands. */
public final class Options {

    public static final String DIRECTORY = "-C";
    public static final String VERBOSE = "--verbose";
    public static final String QUIET = "--quiet";
    public static final String HELP = "--help";
    public static final String JSON = "--json";

    /** Options that every command accepts. */
    public static final List<Option> COMMON = List.of(
            Option.value(DIRECTORY, "DIR", Messages.text("Options.startFolder")),
            Option.flag(VERBOSE, Messages.text("Options.printMore")).orLetter("-v"),
            Option.flag(QUIET, Messages.text("Options.printLess")).orLetter("-q"),
            Option.flag(HELP, Messages.text("Options.showHelp")).orLetter("-h"));

    static final Option AS_JSON = Option.flag(JSON, Messages.text("Options.printJson"));

    private Options() {}
}
