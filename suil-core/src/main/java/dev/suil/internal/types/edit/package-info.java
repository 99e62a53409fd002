/**
 * Parts of text files: lines, blocks and replacements. May use: step, support, types.contract, types.fields,
 * types.file, types.lines, types.paths, types.removal, types.write.
 */
@NullMarked
package dev.suil.internal.types.edit;

import org.jspecify.annotations.NullMarked;
