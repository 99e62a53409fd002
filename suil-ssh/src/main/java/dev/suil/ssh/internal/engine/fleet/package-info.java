/**
 * Runs a fleet. {@link dev.suil.ssh.internal.engine.fleet.RunEngine} checks the data and runs the phases in order.
 * May use: engine, engine.apply, engine.consent, engine.inspect, engine.journal, engine.once, engine.record,
 * engine.recover, event, git, records, settings, shell, stored, transport.
 */
@NullMarked
package dev.suil.ssh.internal.engine.fleet;

import org.jspecify.annotations.NullMarked;
