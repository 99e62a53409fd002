/** Runs a fleet. {@link dev.suil.ssh.internal.run.RunEngine} checks the data and runs the phases in order. */
@NullMarked
package dev.suil.ssh.internal.run;

import org.jspecify.annotations.NullMarked;
