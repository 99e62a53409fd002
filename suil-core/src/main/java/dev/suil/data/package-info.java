/**
 * Resolved data. Each {@link dev.suil.data.Value} is a mapping, a list, a scalar or a secret, and knows where it was
 * written.
 */
@NullMarked
package dev.suil.data;

import org.jspecify.annotations.NullMarked;
