package dev.suil.internal.workspace.secrets;

import dev.suil.data.Origin;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.AgeHeader;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.List;
import java.util.Optional;

/** Finds secrets that are not encrypted to the current recipients. */
public final class RecipientChecks {

    private RecipientChecks() {}

    public static int recipients(SecretSpan.Encrypted span) {
        return AgeHeader.recipients(SecretValue.ciphertext(span.secret()));
    }

    /** A warning if {@code working}, the keys that decrypt the secrets, belong to none of the recipients. */
    public static Optional<Problem> removedRecipient(Identities working, Recipients recipients) {
        return working.opens(Age.encrypt(new byte[1], recipients))
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ProblemCode.SECRET_OTHER_RECIPIENTS,
                                Origin.file(Recipients.FILE),
                                Messages.text("RecipientChecks.removedRecipient"))
                        .withHint(Messages.text("RecipientChecks.rekeyOrAdd")));
    }

    /** One warning for all secrets whose number of keys differs from the current number of recipients. */
    public static Optional<Problem> otherRecipients(SecretFiles found, int now) {
        List<SecretSpan.Encrypted> others = found.files().stream()
                .flatMap(file -> file.encrypted().stream())
                .filter(span -> recipients(span) != now)
                .toList();
        return others.stream()
                .findFirst()
                .map(span -> Problem.of(
                                ProblemCode.SECRET_OTHER_RECIPIENTS,
                                span.place(),
                                Messages.text(
                                        "RecipientChecks.recipientsDiffer",
                                        Messages.count(recipients(span), "key"),
                                        Messages.count(now, "recipient"),
                                        others.size() == 1
                                                ? ""
                                                : Messages.text(
                                                        "RecipientChecks.differToo",
                                                        Messages.count(others.size() - 1, "other secret"))))
                        .withPath(span.path())
                        .withHint(Messages.text("RecipientChecks.rekeyHint")));
    }
}
