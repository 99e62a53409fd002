/** Drafts a module from the manual changes on a host. May use: secret, support, types, workspace, yaml. */
@NullMarked
package dev.suil.internal.importer.host;

import org.jspecify.annotations.NullMarked;
