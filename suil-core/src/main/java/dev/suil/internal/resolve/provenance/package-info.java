/** The model of {@code explain}: where a value comes from, layer by layer. May use: json, support, yaml. */
@NullMarked
package dev.suil.internal.resolve.provenance;

import org.jspecify.annotations.NullMarked;
