/**
 * A workspace: its files, the hierarchy of its layers, the valid names, and the cached facts about each OS. May use:
 * files, secret, support, template, workspace.phase, yaml.
 */
@NullMarked
package dev.suil.internal.workspace;

import org.jspecify.annotations.NullMarked;
