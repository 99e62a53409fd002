/** Expands {@code !LOOKUP} markers, which let one node read values from other nodes. */
@NullMarked
package dev.suil.internal.resolve.lookup;

import org.jspecify.annotations.NullMarked;
