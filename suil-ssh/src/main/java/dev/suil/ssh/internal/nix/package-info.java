/** Evaluates and builds NixOS systems with the Nix of this machine, and copies them to their hosts. */
@NullMarked
package dev.suil.ssh.internal.nix;

import org.jspecify.annotations.NullMarked;
