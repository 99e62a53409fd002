@NullMarked
package dev.suil.ssh.internal.engine.fleet;

import org.jspecify.annotations.NullMarked;
