/**
 * The fourth stage: rolls back what a service rejects, and has the host undo an apply that locks suil out. May use:
 * engine, engine.apply, engine.consent, engine.journal, engine.once, event, shell.
 */
@NullMarked
package dev.suil.ssh.internal.engine.recover;

import org.jspecify.annotations.NullMarked;
