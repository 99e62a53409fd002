/** The second stage: asks the planner, reports the plan, and decides whether it may be applied. */
@NullMarked
package dev.suil.ssh.internal.engine.consent;

import org.jspecify.annotations.NullMarked;
