/** What a host remembers of the objects that suil applied, and the removal of those that left the data. */
@NullMarked
package dev.suil.internal.prune;

import org.jspecify.annotations.NullMarked;
