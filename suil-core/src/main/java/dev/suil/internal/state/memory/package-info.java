/** What a host remembers of earlier applies, as a run reads it. */
@NullMarked
package dev.suil.internal.state.memory;

import org.jspecify.annotations.NullMarked;
