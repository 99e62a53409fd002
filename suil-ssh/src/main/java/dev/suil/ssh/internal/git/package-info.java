/**
 * Modules from Git repositories, for {@code install} and {@code autoupdate}. Uses the {@code git} program. May use:
 * transport.
 */
@NullMarked
package dev.suil.ssh.internal.git;

import org.jspecify.annotations.NullMarked;
