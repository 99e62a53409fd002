/** The events and the result of a run, and their JSON. */
@NullMarked
package dev.suil.ssh.internal.event;

import org.jspecify.annotations.NullMarked;
