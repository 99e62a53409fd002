/** Finds problems in a workspace without connecting to a host. */
@NullMarked
package dev.suil.internal.check;

import org.jspecify.annotations.NullMarked;
