/** The public API for runs. It connects to nodes and applies the desired state that {@code suil-core} computed. */
@NullMarked
package dev.suil.ssh;

import org.jspecify.annotations.NullMarked;
