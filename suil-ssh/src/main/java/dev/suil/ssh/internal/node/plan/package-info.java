/** The second stage: asks the planner, reports the plan, and decides whether it may be applied. */
@NullMarked
package dev.suil.ssh.internal.node.plan;

import org.jspecify.annotations.NullMarked;
