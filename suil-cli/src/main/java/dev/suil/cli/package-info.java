/**
 * The {@code suil} command. {@link dev.suil.cli.Main} finds and runs the command. {@code command} has one file for each
 * command. {@code render} converts the results of the libraries to text and JSON. All run logic is in the libraries, so
 * a program that embeds suil lacks only the terminal interface. May use: arguments, command, demo, help, process,
 * render.
 */
@NullMarked
package dev.suil.cli;

import org.jspecify.annotations.NullMarked;
