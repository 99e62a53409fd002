/**
 * Resolved data. Each {@link dev.suil.data.Value} is a mapping, a list, a scalar or a secret, and knows where it was
 * written.
 */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.data;

import org.jspecify.annotations.NullMarked;
