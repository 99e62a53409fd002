/** Text files as lines, and edits of them. May use: resolve, step, support, types.write. */
@NullMarked
package dev.suil.internal.types.lines;

import org.jspecify.annotations.NullMarked;
