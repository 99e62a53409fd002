/** Tests on each supported system or its stand-in, and on Debian testing. */
@NullMarked
package dev.suil.cli.systems;

import org.jspecify.annotations.NullMarked;
