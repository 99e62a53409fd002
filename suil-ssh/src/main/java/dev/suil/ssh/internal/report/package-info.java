/** Turns plans and diffs into rows, and the rows into text, Markdown or HTML. */
@NullMarked
package dev.suil.ssh.internal.report;

import org.jspecify.annotations.NullMarked;
