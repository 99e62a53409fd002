/**
 * Formats problems, runs, values and the events of a run, as text for users and as JSON for programs. May use:
 * arguments, process.
 */
@NullMarked
package dev.suil.cli.render;

import org.jspecify.annotations.NullMarked;
