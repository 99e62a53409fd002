/**
 * Resolves the nodes of a run from the layers of a workspace. May use: binding, files, resolve.explain, resolve.lookup,
 * resolve.merge, resolve.phase, resolve.provenance, secret, support, template, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.resolve;

import org.jspecify.annotations.NullMarked;
