/** Fits text to a terminal: colours, tables and wrapping. */
@NullMarked
package dev.suil.ssh.internal.report.text;

import org.jspecify.annotations.NullMarked;
