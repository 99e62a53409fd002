/**
 * Handles secrets in workspace files. {@link dev.suil.internal.secret.files.SecretFiles} finds them.
 * {@link dev.suil.internal.secret.files.SecretFile} replaces them and changes nothing else.
 * {@link dev.suil.internal.secret.files.Rekey} does this for all files or none,
 * {@link dev.suil.internal.secret.files.EditedSecrets} for one file that is edited in plain text.
 * {@link dev.suil.internal.secret.files.PlainSecrets} finds strings that should be encrypted and are not.
 */
@NullMarked
package dev.suil.internal.secret.files;

import org.jspecify.annotations.NullMarked;
