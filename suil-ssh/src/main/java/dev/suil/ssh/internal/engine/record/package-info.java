/**
 * The last stage: stores what the journal says, on the host and in the workspace. May use: engine, engine.apply,
 * engine.consent, engine.inspect, engine.journal, engine.once, event, git, records, shell, stored.
 */
@NullMarked
package dev.suil.ssh.internal.engine.record;

import org.jspecify.annotations.NullMarked;
