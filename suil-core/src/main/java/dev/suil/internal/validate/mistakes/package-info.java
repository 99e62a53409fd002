/** Finds input that is probably misspelt or misplaced. */
@NullMarked
package dev.suil.internal.validate.mistakes;

import org.jspecify.annotations.NullMarked;
