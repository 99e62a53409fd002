/** NixOS systems. */
@NullMarked
package dev.suil.internal.types.nixos;

import org.jspecify.annotations.NullMarked;
