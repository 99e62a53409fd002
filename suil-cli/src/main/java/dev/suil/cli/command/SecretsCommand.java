package dev.suil.cli.command;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.cli.process.PrivateFile;
import dev.suil.cli.render.Columns;
import dev.suil.cli.render.RunText;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.problem.Suggest;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.AgeHeader;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.files.SecretFile;
import dev.suil.internal.secret.files.SecretFiles;
import dev.suil.internal.text.Messages;
import dev.suil.internal.yaml.SecretSpan;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code suil secrets}: lists the secrets in the workspace, or checks them. */
final class SecretsCommand implements Subcommand {

    private static final String LIST = "list";
    private static final String CHECK = "check";

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("SecretsCommand.summary"), Messages.text("SecretsCommand.details"))
                .with(Options.AS_JSON)
                .taking("list|check", Messages.text("SecretsCommand.actionArgument"))
                .example("suil secrets list", Messages.text("SecretsCommand.listExample"))
                .example("suil secrets check", Messages.text("SecretsCommand.checkExample"));
    }

    @Override
    public int run(Invocation invocation) {
        String action = invocation.argument(0).orElseThrow();
        SecretFiles found = switch (action) {
            case LIST, CHECK -> SecretFiles.read(invocation.workspace());
            default ->
                throw CommandException.usage(
                        Messages.text("SecretsCommand.unknownAction", action),
                        Suggest.hint(action, List.of(LIST, CHECK)));
        };
        reportLeftovers(invocation, found);
        return action.equals(LIST) ? list(invocation, found) : check(invocation, found);
    }

    /** Warns about temporary files left behind when suil was killed during a write. */
    static void reportLeftovers(Invocation invocation, SecretFiles found) {
        found.leftovers()
                .forEach(name -> invocation.err().println(Messages.text("SecretsCommand.leftoverWarning", name)));
        invocation.err().flush();
    }

    /** A warning for each plain-text file that {@code suil edit} left behind. */
    static List<Problem> editsLeft(Invocation invocation) {
        return PrivateFile.leftovers(invocation.context().env()).stream()
                .map(file -> Problem.of(
                                ProblemCode.SECRET_PLAIN,
                                Origin.file(file.toString()),
                                Messages.text("SecretsCommand.plainTextLeftover"))
                        .withHint(Messages.text("SecretsCommand.leftoverHint", file.getParent())))
                .toList();
    }

    private static int list(Invocation invocation, SecretFiles found) {
        if (!found.problems().isEmpty()) {
            throw new SuilException(found.problems());
        }
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> {
                json.writeStartObject();
                json.writeArrayFieldStart("secrets");
                for (SecretFile file : found.files()) {
                    for (SecretSpan.Encrypted span : file.encrypted()) {
                        write(span, json);
                    }
                }
                json.writeEndArray();
                json.writeEndObject();
            }));
            return ExitCode.OK;
        }
        List<List<String>> rows = new ArrayList<>();
        found.files()
                .forEach(file -> file.encrypted()
                        .forEach(span -> rows.add(List.of(
                                span.place().toString(),
                                span.path().toString(),
                                RunText.count(recipients(span), "recipient"),
                                span.secret().digest()))));
        invocation.text().print(Columns.of(rows));
        return ExitCode.OK;
    }

    private static void write(SecretSpan.Encrypted span, JsonGenerator json) throws IOException {
        json.writeStartObject();
        writePlace(span, json);
        json.writeNumberField("recipients", recipients(span));
        json.writeStringField("digest", span.secret().digest());
        json.writeEndObject();
    }

    /** Writes the location of a secret as fields of an open JSON object. */
    static void writePlace(SecretSpan.Encrypted span, JsonGenerator json) throws IOException {
        json.writeStringField("file", span.place().file());
        json.writeNumberField("line", span.place().line());
        json.writeNumberField("column", span.place().column());
        json.writeStringField("path", span.path().toString());
    }

    private static int recipients(SecretSpan.Encrypted span) {
        return AgeHeader.recipients(((Secret.Ciphertext) span.secret().parts().get(0)).bytes());
    }

    private static int check(Invocation invocation, SecretFiles found) {
        int secrets =
                found.files().stream().mapToInt(file -> file.encrypted().size()).sum();
        List<Problem> problems = new ArrayList<>(found.problems());
        if (secrets > 0) {
            problems.addAll(found.check(AgeSettings.identities(invocation)));
        }
        List<Problem> plain =
                found.files().stream().flatMap(file -> file.plain().stream()).toList();
        List<Problem> warnings = new ArrayList<>(plain);
        AgeSettings.recipientsIfAny(invocation)
                .flatMap(recipients -> otherRecipients(found, recipients.count())
                        .or(() -> secrets > 0 && problems.isEmpty()
                                ? removedRecipient(AgeSettings.identities(invocation), recipients)
                                : Optional.empty()))
                .ifPresent(warnings::add);
        warnings.addAll(editsLeft(invocation));
        if (!problems.isEmpty()) {
            invocation.warn(warnings);
            throw new SuilException(problems);
        }
        if (invocation.json()) {
            invocation.print(out -> JsonOutput.document(out, json -> {
                json.writeStartObject();
                json.writeNumberField("secrets", secrets);
                json.writeArrayFieldStart("problems");
                json.writeEndArray();
                json.writeArrayFieldStart("warnings");
                for (Problem warning : warnings) {
                    ProblemsJson.write(warning, json);
                }
                json.writeEndArray();
                json.writeEndObject();
            }));
        } else {
            invocation.warn(warnings);
            String open = secrets == 0
                    ? Messages.text("RekeyCommand.noSecrets")
                    : Messages.text("SecretsCommand.allDecrypt", RunText.count(secrets, "secret"));
            invocation
                    .text()
                    .println(open
                            + (plain.isEmpty()
                                    ? ""
                                    : Messages.text(
                                            "SecretsCommand.notEncrypted", RunText.count(plain.size(), "value"))));
        }
        return ExitCode.OK;
    }

    /** A warning if {@code working}, the keys that decrypt the secrets, belong to none of the recipients. */
    private static Optional<Problem> removedRecipient(Identities working, Recipients recipients) {
        return working.opens(Age.encrypt(new byte[1], recipients))
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ProblemCode.SECRET_OTHER_RECIPIENTS,
                                Origin.file(Recipients.FILE),
                                Messages.text("SecretsCommand.removedRecipient"))
                        .withHint(Messages.text("SecretsCommand.rekeyOrAdd")));
    }

    /** One warning for all secrets whose number of keys differs from the current number of recipients. */
    private static Optional<Problem> otherRecipients(SecretFiles found, int now) {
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
                                        "SecretsCommand.recipientsDiffer",
                                        RunText.count(recipients(span), "key"),
                                        RunText.count(now, "recipient"),
                                        others.size() == 1
                                                ? ""
                                                : Messages.text(
                                                        "SecretsCommand.differToo",
                                                        RunText.count(others.size() - 1, "other secret"))))
                        .withPath(span.path())
                        .withHint(Messages.text("SecretsCommand.rekeyHint")));
    }
}
