/** Code that exists only for the saved plans of releases up to 0.4.0. It is frozen: newer plans need none of it. */
@NullMarked
package dev.suil.ssh.internal.released;

import org.jspecify.annotations.NullMarked;
