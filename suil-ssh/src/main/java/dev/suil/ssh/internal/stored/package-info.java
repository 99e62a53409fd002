/**
 * Reads saved plans, run records and log entries of every format. Each kind of file has one reader, which converts it,
 * so all other code knows only the current format. May use: event, git, settings.
 */
@NullMarked
package dev.suil.ssh.internal.stored;

import org.jspecify.annotations.NullMarked;
