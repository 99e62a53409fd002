/**
 * What the engine knows about resources that another program builds before a run can plan them. May use: no other
 * package here.
 */
@NullMarked
package dev.suil.internal.types.prepared;

import org.jspecify.annotations.NullMarked;
