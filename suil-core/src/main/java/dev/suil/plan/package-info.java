/**
 * Plans: the changes that an apply would make on a node, in order. {@link dev.suil.internal.plan.Planner} computes a
 * {@link dev.suil.internal.step.NodeWork} from the resources that modules declare and the facts of the node. A dry run shows the
 * same plan that an apply runs.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.plan;

import org.jspecify.annotations.NullMarked;
