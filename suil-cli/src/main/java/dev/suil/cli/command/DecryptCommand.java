package dev.suil.cli.command;

import dev.suil.SuilException;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.data.Kinds;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.secret.EncryptedValue;
import dev.suil.internal.secret.Identities;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.secret.files.SecretFile;
import dev.suil.internal.text.Messages;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code suil decrypt}: shows the plain text of a secret. */
final class DecryptCommand implements Subcommand {

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("DecryptCommand.summary"), Messages.text("DecryptCommand.details"))
                .with(Options.AS_JSON)
                .maybeTaking("FILE:PATH", Messages.text("DecryptCommand.locationArgument"))
                .example(
                        "suil decrypt data/roles/web.yaml:nginx.password", Messages.text("DecryptCommand.fileExample"));
    }

    @Override
    public int run(Invocation invocation) {
        Identities identities = AgeSettings.identities(invocation);
        String place = invocation.argument(0).orElse("-");
        byte[] plain = place.equals("-")
                ? identities.decrypt(standardInput(invocation))
                : fromFile(invocation, place, identities);
        if (invocation.json()) {
            String text = text(plain);
            invocation.print(out -> JsonOutput.document(out, json -> {
                json.writeStartObject();
                json.writeStringField("value", text);
                json.writeEndObject();
            }));
            return ExitCode.OK;
        }
        invocation.out().write(plain, 0, plain.length);
        if (invocation.context().terminal() && (plain.length == 0 || plain[plain.length - 1] != '\n')) {
            invocation.out().println();
        }
        return ExitCode.OK;
    }

    private static String text(byte[] plain) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(plain))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("DecryptCommand.binaryValue"),
                    Messages.text("DecryptCommand.binaryValueHint"));
        }
    }

    private static byte[] standardInput(Invocation invocation) {
        return EncryptedValue.read(new String(invocation.readInput(), StandardCharsets.UTF_8))
                .orElseThrow(() -> new CommandException(
                        ExitCode.DATA,
                        Messages.text("DecryptCommand.noInput"),
                        Messages.text("DecryptCommand.noInputHint")));
    }

    private static byte[] fromFile(Invocation invocation, String place, Identities identities) {
        int colon = place.indexOf(':', 1);
        if (colon < 0 || colon == place.length() - 1) {
            throw CommandException.usage(
                    Messages.text("DecryptCommand.invalidLocation", place),
                    Messages.text("DecryptCommand.locationHint"));
        }
        String path = place.substring(colon + 1);
        SecretFile file = FileArguments.secrets(invocation, place.substring(0, colon));
        if (!file.problems().isEmpty()) {
            throw new SuilException(file.problems());
        }
        Written value = file.find(Paths.parse(path))
                .orElseThrow(() -> new CommandException(
                        ExitCode.DATA,
                        Messages.text("DecryptCommand.noValue", path, file.name()),
                        Messages.text("DecryptCommand.listHint")));
        if (!(value instanceof Secret secret)) {
            throw new CommandException(
                    ExitCode.DATA,
                    Messages.text("DecryptCommand.notSecret", value.origin(), path, Kinds.of(value)),
                    Messages.text("DecryptCommand.listHint"));
        }
        Secrets.Use use = new Secrets.Use(null, secret, Paths.parse(path));
        var problems = Secrets.checkWhole(List.of(use), identities);
        SuilException.throwIfAny(problems);
        return identities.decrypt(((Secret.Ciphertext) secret.parts().get(0)).bytes());
    }
}
