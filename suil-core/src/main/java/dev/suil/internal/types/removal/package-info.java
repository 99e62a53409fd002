/** What the subjects of the types implement, so that pruning can take back what they did. */
@NullMarked
package dev.suil.internal.types.removal;

import org.jspecify.annotations.NullMarked;
