/** Reads the user's ssh configuration, for both SSH connectors. May use: transport. */
@NullMarked
package dev.suil.ssh.internal.transport.config;

import org.jspecify.annotations.NullMarked;
