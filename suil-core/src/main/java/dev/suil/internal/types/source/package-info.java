/**
 * Archives and Git trees. May use: secret, statefolder, step, support, types.contract, types.facts, types.fields,
 * types.file, types.paths, types.removal, types.write.
 */
@NullMarked
package dev.suil.internal.types.source;

import org.jspecify.annotations.NullMarked;
