/** Completes command lines for shells, when the user presses the tab key. May use: arguments, help. */
@NullMarked
package dev.suil.cli.completion;

import org.jspecify.annotations.NullMarked;
