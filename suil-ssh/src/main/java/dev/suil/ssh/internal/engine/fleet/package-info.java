/** Runs a fleet. {@link dev.suil.ssh.internal.engine.fleet.RunEngine} checks the data and runs the phases in order. */
@NullMarked
package dev.suil.ssh.internal.engine.fleet;

import org.jspecify.annotations.NullMarked;
