/**
 * The process that a command runs in: its {@link dev.suil.cli.process.ProcessContext}, its
 * {@link dev.suil.cli.process.Settings}, and the ways in which a command ends: with an
 * {@link dev.suil.cli.process.ExitCode}, a {@link dev.suil.cli.process.CommandException} or an interruption. May use:
 * no other package here.
 */
@NullMarked
package dev.suil.cli.process;

import org.jspecify.annotations.NullMarked;
