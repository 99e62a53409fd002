/** What nodes declare, and how that differs between two workspaces. No host and no key is needed. */
@NullMarked
package dev.suil.diff;

import org.jspecify.annotations.NullMarked;
