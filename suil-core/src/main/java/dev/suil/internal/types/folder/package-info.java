/**
 * The type {@code directory}, and the folders that it copies with {@code sync}. May use: statefolder, step, support,
 * types.contract, types.facts, types.fields, types.file, types.paths, types.removal, types.source, types.write.
 */
@NullMarked
package dev.suil.internal.types.folder;

import org.jspecify.annotations.NullMarked;
