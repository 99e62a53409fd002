/** User-facing messages. */
@NullMarked
package dev.suil.internal.text;

import org.jspecify.annotations.NullMarked;
