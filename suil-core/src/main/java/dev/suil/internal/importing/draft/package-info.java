/** Drafts a module from the manual changes on a host. */
@NullMarked
package dev.suil.internal.importing.draft;

import org.jspecify.annotations.NullMarked;
