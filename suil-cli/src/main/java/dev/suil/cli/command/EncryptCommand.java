package dev.suil.cli.command;

import dev.suil.WorkspaceSecrets;
import dev.suil.cli.arguments.Definition;
import dev.suil.cli.arguments.Option;
import dev.suil.cli.process.CommandException;
import dev.suil.cli.process.ExitCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.Utf8;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/** {@code suil encrypt}: encrypts a value for data files. */
final class EncryptCommand implements Subcommand {

    private static final String KEEP_NEWLINE = "--keep-newline";
    private static final String FILE = "--file";
    private static final String GENERATE = "--generate";

    /** These need no quotes in a URL, a shell or a configuration file. */
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private static final int LENGTH = 32;

    @Override
    public Definition definition() {
        return Definition.of(Messages.text("EncryptCommand.summary"), Messages.text("EncryptCommand.details"))
                .with(
                        Option.flag(KEEP_NEWLINE, Messages.text("EncryptCommand.keepNewlineOption")),
                        Option.value(FILE, "FILE", Messages.text("EncryptCommand.fileOption")),
                        Option.flag(GENERATE, Messages.text("EncryptCommand.generateOption")),
                        Options.AS_JSON)
                .maybeTaking("VALUE", Messages.text("EncryptCommand.valueArgument"))
                .example("suil encrypt --file password.txt", Messages.text("EncryptCommand.fileExample"));
    }

    @Override
    public int run(Invocation invocation) {
        WorkspaceSecrets secrets = AgeSettings.encrypting(invocation);
        byte[] plain = plain(invocation);
        if (Utf8.text(plain).isEmpty()) {
            invocation.err().println(Messages.text("EncryptCommand.binaryWarning"));
        }
        String encrypted = secrets.encrypt(plain);
        if (invocation.json()) {
            invocation.printObject(json -> json.writeStringField("encrypted", encrypted));
        } else {
            invocation.out().println(encrypted);
        }
        return ExitCode.OK;
    }

    private static byte[] plain(Invocation invocation) {
        Optional<String> file = invocation.option(FILE);
        Optional<String> value = invocation.argument(0);
        if (invocation.has(GENERATE)) {
            if (file.isPresent() || value.isPresent()) {
                throw CommandException.usage(Messages.text("EncryptCommand.generatesItself"), null);
            }
            return generated();
        } else if (file.isPresent() && value.isPresent()) {
            throw CommandException.usage(Messages.text("EncryptCommand.conflictingInputs", FILE), null);
        } else if (file.isPresent()) {
            return content(invocation, file.get());
        }
        return value.orElse("-").equals("-") ? standardInput(invocation) : bytes(value.get());
    }

    private static byte[] generated() {
        SecureRandom random = new SecureRandom();
        byte[] password = new byte[LENGTH];
        for (int i = 0; i < LENGTH; i++) {
            password[i] = (byte) ALPHABET.charAt(random.nextInt(ALPHABET.length()));
        }
        return password;
    }

    private static byte[] content(Invocation invocation, String name) {
        try {
            return Files.readAllBytes(FileArguments.path(invocation, name));
        } catch (IOException e) {
            throw FileArguments.unreadable(name, e);
        }
    }

    private static byte[] standardInput(Invocation invocation) {
        byte[] bytes = invocation.readInput();
        boolean shorten = bytes.length > 0 && bytes[bytes.length - 1] == '\n' && !invocation.has(KEEP_NEWLINE);
        return shorten ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
    }

    /**
     * Rejects a value that the Java launcher could not decode. Otherwise, suil would encrypt replacement characters.
     */
    private static byte[] bytes(String value) {
        if (value.indexOf('\uFFFD') >= 0) {
            throw CommandException.usage(
                    Messages.text("EncryptCommand.invalidEncoding"), Messages.text("EncryptCommand.stdinHint"));
        }
        return value.getBytes(StandardCharsets.UTF_8);
    }
}
