/** Deprecated names from suil 0.1. */
@NullMarked
package dev.suil.phase;

import org.jspecify.annotations.NullMarked;
