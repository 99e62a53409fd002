/**
 * The one writer: the operations and scripts that place or remove paths safely, one at a time or in batches. May use:
 * step, support, types.facts, types.fields, types.lines, types.paths.
 */
@NullMarked
package dev.suil.internal.types.write;

import org.jspecify.annotations.NullMarked;
