/** Explains where values come from, for the command {@code explain}. */
@NullMarked
package dev.suil.internal.resolve.explain;

import org.jspecify.annotations.NullMarked;
