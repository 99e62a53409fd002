/**
 * Does the work of several planned operations in one, when they are applied. Plans do not show this. May use: step,
 * support, types.
 */
@NullMarked
package dev.suil.internal.plan.shortcut;

import org.jspecify.annotations.NullMarked;
