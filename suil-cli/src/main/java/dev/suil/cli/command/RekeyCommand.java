package dev.suil.cli.command;

import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.render.RunText;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.files.Rekey;
import dev.suil.internal.secret.files.SecretFile;
import dev.suil.internal.secret.files.SecretFiles;
import dev.suil.internal.text.Messages;
import dev.suil.internal.yaml.SecretSpan;
import java.io.IOException;
import java.util.List;

/** {@code suil rekey}: re-encrypts every secret in the workspace. */
final class RekeyCommand implements Subcommand {

    private static final String DRY_RUN = "--dry-run";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("RekeyCommand.summary"), Messages.text("RekeyCommand.details"))
                .with(Option.flag(DRY_RUN, Messages.text("RekeyCommand.dryRunOption")), Options.AS_JSON)
                .example("suil rekey --dry-run", Messages.text("RekeyCommand.dryRunExample"))
                .example("suil rekey", Messages.text("RekeyCommand.example"));
    }

    @Override
    public int run(Invocation invocation) {
        Recipients recipients = AgeSettings.recipients(invocation);
        SecretFiles found = SecretFiles.read(invocation.workspace());
        SecretsCommand.reportLeftovers(invocation, found);
        boolean dryRun = invocation.has(DRY_RUN);
        if (found.files().stream().allMatch(file -> file.encrypted().isEmpty())
                && found.problems().isEmpty()) {
            if (invocation.json()) {
                print(invocation, List.of(), dryRun);
            } else {
                invocation.err().println(Messages.text("RekeyCommand.noSecrets"));
            }
            return ExitCode.OK;
        }
        int own = recipients.count()
                - Recipients.ofWorkspace(invocation.workspace())
                        .orElse(recipients)
                        .count();
        if (own > 0) {
            invocation
                    .err()
                    .println(Messages.text("RekeyCommand.extraRecipients", RunText.count(own, "key"), Recipients.FILE));
        }
        Identities identities = AgeSettings.identities(invocation);
        Rekey rekey = Rekey.of(found, identities, recipients);
        if (!dryRun) {
            try {
                rekey.write();
            } catch (IOException e) {
                throw FileArguments.unwritten(e);
            }
        }
        if (invocation.json()) {
            print(invocation, rekey.files(), dryRun);
        } else {
            report(invocation, rekey.files(), dryRun);
        }
        if (!rekey.opensWith(identities)) {
            String warning = dryRun
                    ? Messages.text("RekeyCommand.wouldLockOut", Recipients.FILE)
                    : Messages.text("RekeyCommand.lockedOut", Recipients.FILE);
            invocation.err().println(warning);
        }
        return ExitCode.OK;
    }

    private static void print(Invocation invocation, List<SecretFile> files, boolean dryRun) {
        invocation.print(out -> JsonOutput.document(out, json -> {
            json.writeStartObject();
            json.writeBooleanField("dry_run", dryRun);
            json.writeArrayFieldStart("secrets");
            for (SecretFile file : files) {
                for (SecretSpan.Encrypted span : file.encrypted()) {
                    json.writeStartObject();
                    SecretsCommand.writePlace(span, json);
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
            json.writeEndObject();
        }));
    }

    private static void report(Invocation invocation, List<SecretFile> files, boolean dryRun) {
        int secrets = 0;
        for (SecretFile file : files) {
            secrets += file.encrypted().size();
            if (invocation.verbosity() >= 0) {
                file.encrypted()
                        .forEach(span -> invocation
                                .text()
                                .println(Messages.text(
                                        "RekeyCommand.fileResult",
                                        span.place(),
                                        span.path(),
                                        dryRun ? Messages.text("RekeyCommand.wouldBeAfterColon") : ":")));
            }
        }
        invocation
                .text()
                .println(Messages.text(
                        "RekeyCommand.total",
                        RunText.count(secrets, "secret"),
                        RunText.count(files.size(), "file"),
                        dryRun ? Messages.text("RekeyCommand.wouldBe") : ""));
    }
}
