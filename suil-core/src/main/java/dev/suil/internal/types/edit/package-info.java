/** Parts of text files: lines, blocks and replacements. */
@NullMarked
package dev.suil.internal.types.edit;

import org.jspecify.annotations.NullMarked;
