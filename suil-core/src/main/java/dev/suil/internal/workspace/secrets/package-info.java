/**
 * Handles secrets in workspace files. {@link dev.suil.internal.workspace.secrets.SecretFiles} finds them.
 * {@link dev.suil.internal.workspace.secrets.SecretFile} replaces them and changes nothing else.
 * {@link dev.suil.internal.workspace.secrets.Rekey} does this for all files or none,
 * {@link dev.suil.internal.workspace.secrets.EditedSecrets} for one file that is edited in plain text.
 * {@link dev.suil.internal.secret.PlainSecrets} finds strings that should be encrypted and are not. May use: files,
 * secret, support, workspace, yaml.
 */
@NullMarked
package dev.suil.internal.workspace.secrets;

import org.jspecify.annotations.NullMarked;
