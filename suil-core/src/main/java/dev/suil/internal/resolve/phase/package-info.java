/** Finds the phase of each node. May use: support, template, workspace. */
@NullMarked
package dev.suil.internal.resolve.phase;

import org.jspecify.annotations.NullMarked;
