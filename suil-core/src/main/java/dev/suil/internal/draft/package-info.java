/** Drafts a module from the manual changes on a host. */
@NullMarked
package dev.suil.internal.draft;

import org.jspecify.annotations.NullMarked;
