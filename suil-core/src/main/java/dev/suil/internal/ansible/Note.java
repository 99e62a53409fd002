package dev.suil.internal.ansible;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.text.Messages;

/**
 * Something in an inventory that is not in the new data, or not as Ansible shows it.
 *
 * @param place its place in the files of Ansible
 * @param path where it is in the data, or would be; the root for none
 * @param file the file of the workspace that has it, or should have it; empty for none
 */
public record Note(Kind kind, Origin place, KeyPath path, String file) {

    /** What is different. */
    public enum Kind {
        VAULT(Messages.text("Note.vault"), Messages.text("Note.vaultHint")),
        PASSWORD(Messages.text("Note.passwords"), Messages.text("Note.passwordsHint")),
        CONNECTION(Messages.text("Note.unknownSettings"), Messages.text("Note.unknownSettingsHint")),
        CONNECTION_EXPRESSION(Messages.text("Note.dynamicSettings"), Messages.text("Note.dynamicSettingsHint")),
        EXPRESSION(Messages.text("Note.expressions"), Messages.text("Note.expressionsHint")),
        NUMBER(Messages.text("Note.numbers"), Messages.text("Note.numbersHint")),
        NAME(Messages.text("Note.renamed"), Messages.text("Note.renamedHint")),
        UNUSED(Messages.text("Note.unused"), Messages.text("Note.unusedHint"));

        private final String message;
        private final String hint;

        Kind(String message, String hint) {
            this.message = message;
            this.hint = hint;
        }

        /** What happened to what. */
        public String message() {
            return message;
        }

        /** What to do about it. */
        public String hint() {
            return hint;
        }
    }
}
