/** The one planner of a node, for dry runs, applies and programs. */
@NullMarked
package dev.suil.internal.plan.node;

import org.jspecify.annotations.NullMarked;
