/** Tests of apt, and of the package managers of other systems. */
@NullMarked
package dev.suil.cli.packages;

import org.jspecify.annotations.NullMarked;
