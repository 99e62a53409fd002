/**
 * The values behind the public settings of a run. They use no other internal package of this module. May use: no other
 * package here.
 */
@NullMarked
package dev.suil.ssh.internal.settings;

import org.jspecify.annotations.NullMarked;
