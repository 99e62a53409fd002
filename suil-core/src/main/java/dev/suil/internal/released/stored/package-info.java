/** The text of the releases, which the digests on hosts and in older plans cover. */
@NullMarked
package dev.suil.internal.released.stored;

import org.jspecify.annotations.NullMarked;
