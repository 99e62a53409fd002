/** Checks that the help, the README and the pages in {@code docs/} are correct, by running their examples. */
@NullMarked
package dev.suil.cli.documents;

import org.jspecify.annotations.NullMarked;
