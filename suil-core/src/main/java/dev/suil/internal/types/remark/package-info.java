/** Items that change nothing, but say something about a module: what must hold, and what its changes put at risk. */
@NullMarked
package dev.suil.internal.types.remark;

import org.jspecify.annotations.NullMarked;
