/**
 * Files, directories and links. May use: statefolder, step, support, types.contract, types.facts, types.fields,
 * types.lines, types.paths, types.removal, types.write.
 */
@NullMarked
package dev.suil.internal.types.file;

import org.jspecify.annotations.NullMarked;
