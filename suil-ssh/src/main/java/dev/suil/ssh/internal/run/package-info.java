/**
 * Runs nodes. {@link dev.suil.ssh.internal.run.RunEngine} runs the phases in order. Each node goes through the steps
 * from connecting to writing its record, and always ends with a result.
 */
@NullMarked
package dev.suil.ssh.internal.run;

import org.jspecify.annotations.NullMarked;
