/**
 * Command-line options and arguments. Picocli parses them and prints the help.
 *
 * <p>May use: process.
 */
@NullMarked
package dev.suil.cli.arguments;

import org.jspecify.annotations.NullMarked;
