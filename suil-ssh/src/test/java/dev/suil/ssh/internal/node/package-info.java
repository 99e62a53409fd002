@NullMarked
package dev.suil.ssh.internal.node;

import org.jspecify.annotations.NullMarked;
