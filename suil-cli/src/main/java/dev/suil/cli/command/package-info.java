/**
 * The commands, one file each. To add a command, write a class that implements {@link dev.suil.cli.command.Subcommand},
 * and add a line to {@link dev.suil.cli.command.Commands} and to {@code docs/reference/cli.md}. May use: arguments,
 * completion, demo, interactive, process, render.
 */
@NullMarked
package dev.suil.cli.command;

import org.jspecify.annotations.NullMarked;
