/** The events and the result of a run, and their JSON. May use: no other package here. */
@NullMarked
package dev.suil.ssh.internal.event;

import org.jspecify.annotations.NullMarked;
