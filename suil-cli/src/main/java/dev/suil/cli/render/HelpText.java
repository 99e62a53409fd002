package dev.suil.cli.render;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.internal.report.text.Table;
import dev.suil.ssh.internal.report.text.Wrapping;
import java.util.Map;

/** Formats the help for suil and its commands. */
public final class HelpText {
    private static final int WITHOUT_TERMINAL = 80;

    /** Longer lines are hard to read. */
    private static final int WIDEST = 120;

    private final int width;

    /** @param width the available columns; {@code Integer.MAX_VALUE} if they are not known */
    public HelpText(int width) {
        this.width = width == Integer.MAX_VALUE ? WITHOUT_TERMINAL : Math.min(width, WIDEST);
    }

    /** The columns that help uses. */
    public int width() {
        return width;
    }

    /** The list of all commands. */
    public String overview(Map<String, Definition> commands) {
        Table table = table();
        commands.forEach((name, command) -> table.row(name, command.summary().replaceFirst("\\.$", "")));
        return paragraph(Messages.text("HelpText.introduction")) + "\n" + table + "\n"
                + paragraph(Messages.text("HelpText.moreHelp") + "\n" + Messages.text("HelpText.names")) + "\n"
                + Wrapping.indented(Messages.text("HelpText.exitCodes"), width) + "\n";
    }

    /** The help for the command called {@code name}. */
    public String of(String name, Definition command) {
        StringBuilder usage = new StringBuilder(Messages.text("HelpText.usage", name));
        Table table = table();
        for (Definition.Positional argument : command.positionals()) {
            String label = argument.label() + (argument.many() ? "..." : "");
            usage.append(' ').append(argument.required() ? label : "[" + label + "]");
            table.row(label, argument.description());
        }
        for (Option option : command.options()) {
            table.row((String.join(", ", option.names()) + " " + option.label()).strip(), option.description());
        }
        StringBuilder examples = new StringBuilder();
        for (Definition.Example example : command.examples()) {
            // With a backslash, the user can still copy a wrapped example into a shell.
            examples.append(Wrapping.indented("  " + example.line(), width - 2).replace("\n", " \\\n"))
                    .append(Wrapping.indented("\n      " + example.purpose() + "\n", width));
        }
        return Wrapping.indented(usage + "\n\n", width)
                + paragraph((command.summary() + "\n" + command.details()).strip()) + "\n" + table
                + (examples.isEmpty() ? "" : "\n" + Messages.text("HelpText.examples") + "\n" + examples);
    }

    private Table table() {
        return new Table(width, 2).column(text -> text).wrapping(text -> text);
    }

    private String paragraph(String text) {
        return String.join("\n", Wrapping.wrap(text, width)) + "\n";
    }
}
