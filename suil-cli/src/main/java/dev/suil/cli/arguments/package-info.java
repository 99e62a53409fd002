/** Command-line options and arguments. Picocli parses them and prints the help. May use: process. */
@NullMarked
package dev.suil.cli.arguments;

import org.jspecify.annotations.NullMarked;
