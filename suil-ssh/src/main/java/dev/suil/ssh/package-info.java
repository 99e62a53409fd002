/** The public API for runs. It connects to nodes and applies the desired state that {@code suil-core} computed. */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.ssh;

import org.jspecify.annotations.NullMarked;
