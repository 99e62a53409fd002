@NullMarked
package dev.suil.ssh.internal.engine;

import org.jspecify.annotations.NullMarked;
