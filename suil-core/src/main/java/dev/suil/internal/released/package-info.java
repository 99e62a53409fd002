/** Code that exists only for what releases up to 0.4.0 stored. It is frozen: nothing new depends on it. */
@NullMarked
package dev.suil.internal.released;

import org.jspecify.annotations.NullMarked;
