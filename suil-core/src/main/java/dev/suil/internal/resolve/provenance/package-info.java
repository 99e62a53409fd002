/** The model of {@code explain}: where a value comes from, layer by layer. */
@NullMarked
package dev.suil.internal.resolve.provenance;

import org.jspecify.annotations.NullMarked;
