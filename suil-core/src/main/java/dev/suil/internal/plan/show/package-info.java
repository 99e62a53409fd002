/** The only way from a plan to its readers: masks, and the rows that they leave. */
@NullMarked
package dev.suil.internal.plan.show;

import org.jspecify.annotations.NullMarked;
