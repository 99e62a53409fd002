/** Finds input that is probably misspelt or misplaced. */
@NullMarked
package dev.suil.internal.module.mistakes;

import org.jspecify.annotations.NullMarked;
