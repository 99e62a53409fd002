/**
 * Encryption with age, and protection of plain text. {@link dev.suil.internal.secret.Age} encrypts to
 * {@link dev.suil.internal.secret.Recipients}. {@link dev.suil.internal.secret.Identities} has the keys that decrypt.
 * {@link dev.suil.internal.secret.Secrets} finds the secrets in a value, and checks by their headers alone whether they
 * can be decrypted. {@link dev.suil.internal.secret.Revealer} returns their plain text while a node is applied, and
 * {@link dev.suil.internal.secret.Redactor} removes it from everything that is shown or recorded. No other package
 * imports the age library. May use: support.
 */
@NullMarked
package dev.suil.internal.secret;

import org.jspecify.annotations.NullMarked;
