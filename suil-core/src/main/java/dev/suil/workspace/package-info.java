/** Deprecated names from suil 0.1. */
@NullMarked
package dev.suil.workspace;

import org.jspecify.annotations.NullMarked;
