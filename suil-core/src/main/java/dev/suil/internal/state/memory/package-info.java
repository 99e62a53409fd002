/**
 * What a host remembers of earlier applies, as a run reads it. May use: json, module, resolve, state.ledger, step,
 * support, types, workspace.
 */
@NullMarked
package dev.suil.internal.state.memory;

import org.jspecify.annotations.NullMarked;
