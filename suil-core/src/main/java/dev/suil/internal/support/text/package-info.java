/** User-facing messages. */
@NullMarked
package dev.suil.internal.support.text;

import org.jspecify.annotations.NullMarked;
