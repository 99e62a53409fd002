/** Messages, bundled scripts, quoting, and the one place that decodes text. May use: no other package here. */
@NullMarked
package dev.suil.internal.support.text;

import org.jspecify.annotations.NullMarked;
