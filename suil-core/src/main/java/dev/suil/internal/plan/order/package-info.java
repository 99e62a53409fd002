/** The order of the steps and handlers of a plan. May use: module, state, step, support, types. */
@NullMarked
package dev.suil.internal.plan.order;

import org.jspecify.annotations.NullMarked;
