package dev.suil.cli.command;

import dev.suil.cli.process.CommandException;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretException;
import dev.suil.internal.text.Messages;
import java.util.List;
import java.util.Optional;

/** The age keys and recipients from the settings. */
final class AgeSettings {

    private AgeSettings() {}

    /** The recipients. Throws a usage error if there are none. */
    static Recipients recipients(Invocation invocation) {
        return recipientsIfAny(invocation)
                .orElseThrow(() -> CommandException.usage(
                        Messages.text("AgeSettings.noRecipient", Recipients.FILE),
                        Messages.text("AgeSettings.noRecipientHint", Recipients.FILE)));
    }

    /** The recipients from both the workspace and the settings. */
    static Optional<Recipients> recipientsIfAny(Invocation invocation) {
        Optional<Recipients> shared = Recipients.ofWorkspace(invocation.workspace());
        Optional<Recipients> own = invocation
                .settings()
                .get("SUIL_AGE_RECIPIENT")
                .map(setting -> {
                    try {
                        return Recipients.parse(setting);
                    } catch (SecretException e) {
                        throw CommandException.usage(
                                Messages.text("AgeSettings.invalidRecipient", e.getMessage()), null);
                    }
                });
        return shared.isPresent() && own.isPresent() ? Optional.of(shared.get().and(own.get())) : shared.or(() -> own);
    }

    /** The private keys that decrypt secrets. Throws a usage error if none is set. */
    static Identities identities(Invocation invocation) {
        Identities identities = identitiesIfAny(invocation);
        if (identities.isEmpty()) {
            throw CommandException.usage(Messages.text("AgeSettings.noKey"), Messages.text("AgeSettings.noKeyHint"));
        }
        return identities;
    }

    /** The private keys that decrypt secrets; may be empty. */
    static Identities identitiesIfAny(Invocation invocation) {
        List<String> keys = invocation.settings().ageKeys();
        return Identities.parse(String.join("\n", keys));
    }
}
