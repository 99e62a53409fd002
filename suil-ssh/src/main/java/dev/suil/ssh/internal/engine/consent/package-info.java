/**
 * The second stage: asks the planner, reports the plan, and decides whether it may be applied. May use: engine,
 * engine.inspect, engine.journal, engine.once, event, records, settings, shell, stored.
 */
@NullMarked
package dev.suil.ssh.internal.engine.consent;

import org.jspecify.annotations.NullMarked;
