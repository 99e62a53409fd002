/** Code that exists only for the saved plans and the hosts of releases up to 0.4.0. It is frozen. */
@NullMarked
package dev.suil.ssh.internal.released;

import org.jspecify.annotations.NullMarked;
