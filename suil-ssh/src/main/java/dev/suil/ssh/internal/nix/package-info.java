/**
 * Evaluates and builds NixOS systems with the local Nix installation, and copies them to their hosts. May use: engine,
 * event, records, settings, shell, transport.
 */
@NullMarked
package dev.suil.ssh.internal.nix;

import org.jspecify.annotations.NullMarked;
