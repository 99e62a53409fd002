/**
 * Properties that compare merging, references, lookups and phases with models of the documented rules. The models
 * import nothing from the product. The Maven profile {@code mutation} measures how many faults the properties catch.
 */
@NullMarked
package dev.suil.internal.resolve.model;

import org.jspecify.annotations.NullMarked;
