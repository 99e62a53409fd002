/** What the engine knows about resources that another program builds before a run can plan them. */
@NullMarked
package dev.suil.internal.types.prepared;

import org.jspecify.annotations.NullMarked;
