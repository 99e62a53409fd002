/** Fits text to a terminal: colours, tables and wrapping. May use: no other package here. */
@NullMarked
package dev.suil.ssh.internal.report.text;

import org.jspecify.annotations.NullMarked;
