/** Drafts a module from the manual changes on a host. */
@NullMarked
package dev.suil.internal.importer.host;

import org.jspecify.annotations.NullMarked;
