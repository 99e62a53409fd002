/**
 * What the subjects of the types implement, so that pruning can take back what they did. May use: step, support,
 * types.contract, types.facts, types.lines, types.paths.
 */
@NullMarked
package dev.suil.internal.types.removal;

import org.jspecify.annotations.NullMarked;
