/** What nodes declare, and how that differs between two workspaces. No host and no key is needed. */
// It may use the internal packages of the jars that it depends on, but no signature may show one.
@NullMarked
package dev.suil.diff;

import org.jspecify.annotations.NullMarked;
