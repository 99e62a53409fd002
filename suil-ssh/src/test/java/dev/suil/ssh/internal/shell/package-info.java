@NullMarked
package dev.suil.ssh.internal.shell;

import org.jspecify.annotations.NullMarked;
