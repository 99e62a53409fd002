/** Packages, upgrades and repositories. */
@NullMarked
package dev.suil.internal.types.packages;

import org.jspecify.annotations.NullMarked;
