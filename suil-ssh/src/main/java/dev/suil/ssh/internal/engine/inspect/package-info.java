/**
 * The first stage: connects to a host, reads it, and lets the modules declare their resources. May use: engine, event,
 * records, shell, stored, transport.
 */
@NullMarked
package dev.suil.ssh.internal.engine.inspect;

import org.jspecify.annotations.NullMarked;
