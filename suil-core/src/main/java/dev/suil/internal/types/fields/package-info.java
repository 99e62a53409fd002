/** Checks of the fields that several types have, such as a path, a checksum or a content. May use: support. */
@NullMarked
package dev.suil.internal.types.fields;

import org.jspecify.annotations.NullMarked;
