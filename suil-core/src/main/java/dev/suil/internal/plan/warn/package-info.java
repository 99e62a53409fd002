/** The warnings and risks of a plan. */
@NullMarked
package dev.suil.internal.plan.warn;

import org.jspecify.annotations.NullMarked;
