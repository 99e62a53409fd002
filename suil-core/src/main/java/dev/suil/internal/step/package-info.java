/**
 * What a plan does, as data. {@code PlannedResource} has the real values, and {@code PlanRow} is what readers may see
 * of it. May use: json, support.
 */
@NullMarked
package dev.suil.internal.step;

import org.jspecify.annotations.NullMarked;
