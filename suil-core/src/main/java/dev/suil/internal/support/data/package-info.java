/** Data as files have it, with tags and lookups, and helpers such as globs and truth values. May use: support.text. */
@NullMarked
package dev.suil.internal.support.data;

import org.jspecify.annotations.NullMarked;
