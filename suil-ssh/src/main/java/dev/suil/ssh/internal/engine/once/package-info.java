/**
 * Decides which node of a role runs a {@code once} item, and keeps the marks of such items. May use: engine, event,
 * shell.
 */
@NullMarked
package dev.suil.ssh.internal.engine.once;

import org.jspecify.annotations.NullMarked;
