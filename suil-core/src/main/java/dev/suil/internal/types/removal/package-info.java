/**
 * What the subjects of the types implement, so that pruning can take back what they did. May use: statefolder, step,
 * support, types.contract, types.facts, types.lines, types.paths, types.write.
 */
@NullMarked
package dev.suil.internal.types.removal;

import org.jspecify.annotations.NullMarked;
