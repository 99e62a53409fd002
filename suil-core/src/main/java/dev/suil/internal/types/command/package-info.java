/** Commands, and waiting for a condition. */
@NullMarked
package dev.suil.internal.types.command;

import org.jspecify.annotations.NullMarked;
