/** Prompts the user at a terminal to choose from a list or type a line. May use: process, render. */
@NullMarked
package dev.suil.cli.interactive;

import org.jspecify.annotations.NullMarked;
