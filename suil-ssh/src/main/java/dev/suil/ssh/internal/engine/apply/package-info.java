/**
 * The third stage: sends the operations, checks the result, and notes each answer in the journal. May use: engine,
 * engine.consent, engine.inspect, engine.journal, engine.once, event, shell, stored, transport.
 */
@NullMarked
package dev.suil.ssh.internal.engine.apply;

import org.jspecify.annotations.NullMarked;
