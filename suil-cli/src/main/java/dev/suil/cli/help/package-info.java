/**
 * Answers {@code suil help NAME} from the pages of the manual, which are packaged with the program. May use: arguments,
 * process.
 */
@NullMarked
package dev.suil.cli.help;

import org.jspecify.annotations.NullMarked;
