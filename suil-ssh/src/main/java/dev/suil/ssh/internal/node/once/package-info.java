/** Decides which node of a role runs a {@code once} item, and keeps the marks of such items. */
@NullMarked
package dev.suil.ssh.internal.node.once;

import org.jspecify.annotations.NullMarked;
