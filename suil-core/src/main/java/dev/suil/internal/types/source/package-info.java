/** Archives and Git trees. */
@NullMarked
package dev.suil.internal.types.source;

import org.jspecify.annotations.NullMarked;
