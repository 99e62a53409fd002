/** Implements {@link dev.suil.OpenWorkspace} with the packages that resolve, load modules, check and plan. */
@NullMarked
package dev.suil.internal.open;

import org.jspecify.annotations.NullMarked;
