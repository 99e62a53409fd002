/** Tests of NixOS hosts. */
@NullMarked
package dev.suil.cli.nixos;

import org.jspecify.annotations.NullMarked;
