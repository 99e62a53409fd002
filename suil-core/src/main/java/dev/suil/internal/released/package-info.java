/** Code that exists only for the plans and digests of older releases. It is frozen: its results must never change. */
@NullMarked
package dev.suil.internal.released;

import org.jspecify.annotations.NullMarked;
