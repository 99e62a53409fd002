/** NixOS systems. May use: files, step, support, types.contract, types.facts, types.prepared. */
@NullMarked
package dev.suil.internal.types.nixos;

import org.jspecify.annotations.NullMarked;
