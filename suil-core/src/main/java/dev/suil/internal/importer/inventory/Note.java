package dev.suil.internal.importer.inventory;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;

/**
 * A part of the inventory that the import omitted or changed.
 *
 * @param place its location in the Ansible files
 * @param path where it is in the data, or would be; the root for none
 * @param file the workspace file that contains it, or should contain it; empty for none
 */
public record Note(Kind kind, Origin place, KeyPath path, String file) {

    /** The kind of difference. */
    public enum Kind {
        INVALID(Messages.text("Note.invalid"), Messages.text("Note.invalidHint")),
        CONFLICT(Messages.text("Note.conflict"), Messages.text("Note.conflictHint")),
        ORDER(Messages.text("Note.order"), Messages.text("Note.orderHint")),
        MISSING_MODULE(Messages.text("Note.missingModule"), Messages.text("Note.missingModuleHint")),
        KEPT_MODULE(Messages.text("Note.keptModule"), Messages.text("Note.keptModuleHint")),
        NEEDED_ROLE(Messages.text("Note.neededRole"), Messages.text("Note.neededRoleHint")),
        NEEDED_VARIABLE(Messages.text("Note.neededVariable"), Messages.text("Note.neededVariableHint")),
        NEEDED_HANDLER(Messages.text("Note.neededHandler"), Messages.text("Note.neededHandlerHint")),
        OLDER_ANSIBLE(Messages.text("Note.olderAnsible"), Messages.text("Note.olderAnsibleHint")),
        REPEATED_COMMAND(Messages.text("Note.repeatedCommand"), Messages.text("Note.repeatedCommandHint")),
        CERTIFICATE(Messages.text("Note.certificate"), Messages.text("Note.certificateHint")),
        ARCHIVE(Messages.text("Note.archive"), Messages.text("Note.archiveHint")),
        NO_HOSTS(Messages.text("Note.noHosts"), Messages.text("Note.noHostsHint")),
        AS_ROOT(Messages.text("Note.asRoot"), Messages.text("Note.asRootHint")),
        OTHER_SYSTEM(Messages.text("Note.otherSystem"), Messages.text("Note.otherSystemHint")),
        NOT_RUN(Messages.text("Note.notRun"), Messages.text("Note.notRunHint")),
        ROLLOUT(Messages.text("Note.rollout"), Messages.text("Note.rolloutHint")),
        COMPUTED(Messages.text("Note.computed"), Messages.text("Note.computedHint")),
        SKIPPED(Messages.text("Note.skipped"), Messages.text("Note.skippedHint")),
        PLAYBOOK(Messages.text("Note.playbooks"), Messages.text("Note.playbooksHint")),
        FOLDER(Messages.text("Note.folders"), Messages.text("Note.foldersHint")),
        VAULT(Messages.text("Note.vault"), Messages.text("Note.vaultHint")),
        PASSWORD(Messages.text("Note.passwords"), Messages.text("Note.passwordsHint")),
        CONNECTION(Messages.text("Note.unknownSettings"), Messages.text("Note.unknownSettingsHint")),
        CONNECTION_EXPRESSION(Messages.text("Note.dynamicSettings"), Messages.text("Note.dynamicSettingsHint")),
        CONFIGURATION(Messages.text("Note.configuration"), Messages.text("Note.configurationHint")),
        PLAY(Messages.text("Note.plays"), Messages.text("Note.playsHint")),
        EXPRESSION(Messages.text("Note.expressions"), Messages.text("Note.expressionsHint")),
        UNDEFINED(Messages.text("Note.undefined"), Messages.text("Note.undefinedHint")),
        DEPENDENT(Messages.text("Note.dependent"), Messages.text("Note.dependentHint")),
        PART(Messages.text("Note.parts"), Messages.text("Note.partsHint")),
        ADDRESS(Messages.text("Note.address"), Messages.text("Note.addressHint")),
        EVALUATED(Messages.text("Note.evaluated"), Messages.text("Note.evaluatedHint")),
        TYPE(Messages.text("Note.types"), Messages.text("Note.typesHint")),
        NUMBER(Messages.text("Note.numbers"), Messages.text("Note.numbersHint")),
        STRING(Messages.text("Note.strings"), Messages.text("Note.stringsHint")),
        DUPLICATE(Messages.text("Note.duplicates"), Messages.text("Note.duplicatesHint")),
        NAME(Messages.text("Note.renamed"), Messages.text("Note.renamedHint")),
        PARTIAL_ROLE(Messages.text("Note.partialRoles"), Messages.text("Note.partialRolesHint")),
        SHARED(Messages.text("Note.shared"), Messages.text("Note.sharedHint")),
        ENVIRONMENTS(Messages.text("Note.environments"), Messages.text("Note.environmentsHint")),
        UNREAD(Messages.text("Note.unread"), Messages.text("Note.unreadHint")),
        UNUSED(Messages.text("Note.unused"), Messages.text("Note.unusedHint"));

        private final String message;
        private final String hint;

        Kind(String message, String hint) {
            this.message = message;
            this.hint = hint;
        }

        /** Describes the difference. */
        public String message() {
            return message;
        }

        /** Suggests what the user should do. */
        public String hint() {
            return hint;
        }
    }
}
