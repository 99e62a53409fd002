/** {@code connector: local}: commands run on this machine, as the user that runs suil. May use: transport. */
@NullMarked
package dev.suil.ssh.internal.transport.local;

import org.jspecify.annotations.NullMarked;
