/**
 * The access that follows from the fields of several types, where no host can be asked. May use: step, template,
 * types.account, types.contract, types.edit, types.file, types.lines, types.network, types.paths.
 */
@NullMarked
package dev.suil.internal.types.access;

import org.jspecify.annotations.NullMarked;
