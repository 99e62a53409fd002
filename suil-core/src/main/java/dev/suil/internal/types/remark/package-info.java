/**
 * Items that change nothing, but say something about a module: what must hold, and what its changes put at risk.
 * May use: step, support, types.contract, types.facts, types.fields, types.service.
 */
@NullMarked
package dev.suil.internal.types.remark;

import org.jspecify.annotations.NullMarked;
