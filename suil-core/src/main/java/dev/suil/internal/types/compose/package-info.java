/** Applications of containers. */
@NullMarked
package dev.suil.internal.types.compose;

import org.jspecify.annotations.NullMarked;
