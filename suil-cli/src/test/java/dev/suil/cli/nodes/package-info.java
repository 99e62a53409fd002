/** Tests the whole program with real Debian hosts. Each class declares its hosts in {@code @Needs}. */
@NullMarked
package dev.suil.cli.nodes;

import org.jspecify.annotations.NullMarked;
