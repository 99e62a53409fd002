/** Writes the manual pages during the build, from the same definitions as the help. May use: arguments, command. */
@NullMarked
package dev.suil.cli.manpages;

import org.jspecify.annotations.NullMarked;
