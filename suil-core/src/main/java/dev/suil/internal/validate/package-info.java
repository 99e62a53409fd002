/** Finds problems in a workspace without connecting to a host. */
@NullMarked
package dev.suil.internal.validate;

import org.jspecify.annotations.NullMarked;
