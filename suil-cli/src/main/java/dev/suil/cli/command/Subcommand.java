package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;

/** A suil command. */
public interface Subcommand {

    /** The options and arguments of the command, without {@link Options#COMMON}. */
    Definition definition();

    /**
     * Runs the command.
     *
     * @return the exit code
     * @throws dev.suil.SuilException if the workspace's data is invalid
     * @throws dev.suil.cli.process.CommandException for invalid usage and all other errors
     */
    int run(Invocation invocation);
}
