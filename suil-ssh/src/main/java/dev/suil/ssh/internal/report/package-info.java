/** Turns plans and diffs into rows, and the rows into text, Markdown or HTML. May use: event, report.text, stored. */
@NullMarked
package dev.suil.ssh.internal.report;

import org.jspecify.annotations.NullMarked;
