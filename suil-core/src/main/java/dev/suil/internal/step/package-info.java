/** What a plan does, as data. The public plan, the events and saved plans are views of it. */
@NullMarked
package dev.suil.internal.step;

import org.jspecify.annotations.NullMarked;
