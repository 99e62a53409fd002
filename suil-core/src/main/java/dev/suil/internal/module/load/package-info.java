/** Finds out how a module is written, and loads it. */
@NullMarked
package dev.suil.internal.module.load;

import org.jspecify.annotations.NullMarked;
