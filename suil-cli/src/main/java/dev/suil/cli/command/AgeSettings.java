package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.process.CommandException;
import dev.suil.internal.support.text.Messages;
import java.util.List;

/** Passes the age keys and recipients from the settings to the library. Errors name the setting. */
final class AgeSettings {

    private AgeSettings() {}

    /** The workspace's secrets, with the recipients from the settings. The keys are read when they are needed. */
    static WorkspaceSecrets secrets(Invocation invocation) {
        WorkspaceSecrets secrets = WorkspaceSecrets.of(invocation.workspace()).withAgeKeys(() -> keys(invocation));
        try {
            return secrets.withRecipients(
                    invocation.settings().get("SUIL_AGE_RECIPIENT").stream().toList());
        } catch (SuilException e) {
            throw CommandException.usage(
                    Messages.text(
                            "AgeSettings.invalidRecipient", e.problems().get(0).message()),
                    null);
        }
    }

    /** Like {@link #secrets}, but throws a usage error if there is no recipient. */
    static WorkspaceSecrets encrypting(Invocation invocation) {
        WorkspaceSecrets secrets = secrets(invocation);
        if (secrets.recipients().isEmpty()) {
            throw CommandException.usage(
                    Messages.text("AgeSettings.noRecipient", WorkspaceSecrets.RECIPIENTS_FILE),
                    Messages.text("AgeSettings.noRecipientHint", WorkspaceSecrets.RECIPIENTS_FILE));
        }
        return secrets;
    }

    /** The private keys that decrypt secrets. Throws a usage error if none is set, or one is invalid. */
    static List<String> keys(Invocation invocation) {
        List<String> keys = invocation.settings().ageKeys();
        try {
            if (WorkspaceSecrets.of(invocation.workspace()).withAgeKeys(keys).hasAgeKeys()) {
                return keys;
            }
        } catch (SuilException e) {
            throw CommandException.usage(e.problems().get(0).message(), Messages.text("AgeSettings.keysHint"));
        }
        throw CommandException.usage(Messages.text("AgeSettings.noKey"), Messages.text("AgeSettings.noKeyHint"));
    }
}
