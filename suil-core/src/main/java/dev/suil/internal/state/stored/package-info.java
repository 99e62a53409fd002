/**
 * Reads the files that suil keeps on a host, in every format. Each kind of file has one reader, which converts it, so
 * all other code knows only the current format. May use: host, json, module, state.ledger, state.memory, statefolder,
 * step, support, types.contract, types.source.
 */
@NullMarked
package dev.suil.internal.state.stored;

import org.jspecify.annotations.NullMarked;
