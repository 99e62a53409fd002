/** Property tests for the merge laws, using generated layers. */
@NullMarked
package dev.suil.internal.resolve.merge;

import org.jspecify.annotations.NullMarked;
