/** Identifies {@code once} items and irreversible commands, across runs and across the nodes of a role. */
@NullMarked
package dev.suil.ssh.internal.steps;

import org.jspecify.annotations.NullMarked;
