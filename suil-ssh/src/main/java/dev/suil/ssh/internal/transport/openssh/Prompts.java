package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions of one login, which ssh asks through {@code askpass.sh}: from the node's data if it has the
 * answer, and otherwise from the user. The password goes only to the node, and only once.
 */
final class Prompts implements AutoCloseable {

    /** The variable that tells {@code askpass.sh} the number of the jump host that asks. */
    static final String JUMP = "SUIL_ASKPASS_JUMP";

    private static final String PASSPHRASE = "Enter passphrase for key '";
    private static final Pattern CODE = Pattern.compile("(?i)code|token|one.time|\\botp\\b");
    private static final String NO_ANSWER = "none";

    private final Hop node;
    private final Path folder;
    private final UserTerminal user;
    private final Function<Credential, String> reveal;
    private final Set<String> answered = new HashSet<>();
    /** The questions for a passphrase that got none, or a wrong one. */
    private final Set<String> locked = new HashSet<>();

    private boolean gavePassword;
    private boolean askedUser;
    private @Nullable String unanswered;
    private @Nullable String stuck;

    /** The pipe of the question that the user is answering; null if there is none. */
    private @Nullable Path withUser;

    Prompts(Hop node, Path folder, UserTerminal user, Function<Credential, String> reveal) {
        this.node = node;
        this.folder = folder;
        this.user = user;
        this.reveal = reveal;
    }

    /** Makes ssh ask here. Returns false if programs cannot run from the folder. */
    boolean install(Map<String, String> environment) throws IOException {
        Path script = Files.writeString(folder.resolve("askpass"), Bundled.text(Prompts.class, "askpass.sh"));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        if (!Files.isExecutable(script)) {
            return false;
        }
        environment.put("SSH_ASKPASS", script.toString());
        environment.put("SSH_ASKPASS_REQUIRE", "force");
        environment.put(
                "SUIL_ASKPASS_PID", String.valueOf(ProcessHandle.current().pid()));
        environment.put("SUIL_ASKPASS_PROGRAM", Objects.requireNonNullElse(user.program(), ""));
        return true;
    }

    /** Answers the open question, if there is one. Returns whether the login is waiting for the user. */
    boolean serve() throws IOException {
        if (withUser != null && Files.exists(withUser)) {
            return true;
        }
        close();
        Path file = folder.resolve("question");
        if (!Files.exists(file)) {
            return false;
        }
        // the lines: the script's process, the jump host, the kind of question, and its text
        String[] parts = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", 4);
        Path pipe = folder.resolve("answer." + Long.parseLong(parts[0]));
        String answer = answer(parts[1], parts[2].equals("confirm"), parts[3].strip());
        if (stuck != null) {
            return false;
        } else if (answer == null) {
            if (!user.turn().tryAcquire()) {
                return true;
            }
            withUser = pipe;
            askedUser = true;
            answer = user.program() == null ? "terminal" : "program";
        }
        Files.delete(file);
        // opened for reading too, so that this does not block if the script was killed
        try (FileChannel channel = FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer line = StandardCharsets.UTF_8.encode(answer + "\n");
            while (line.hasRemaining()) {
                channel.write(line);
            }
        }
        return withUser != null;
    }

    /** The line for the script; null to ask the user. */
    private @Nullable String answer(String jump, boolean confirmation, String question) {
        Credential passphrase = node.deployment().keyPassword();
        Credential password = node.deployment().password();
        boolean forKey = question.startsWith(PASSPHRASE);
        if (forKey && passphrase != null && answered.add(jump + question)) {
            return "=" + reveal.apply(passphrase);
        } else if (password != null && jump.isEmpty() && isForPassword(question)) {
            if (gavePassword) {
                stuck = jump;
                return NO_ANSWER;
            }
            gavePassword = true;
            return "=" + reveal.apply(password);
        } else if (user.isPresent()) {
            return null;
        } else if (forKey) {
            locked.add(question);
        } else if (!confirmation) {
            // an empty answer would count as a wrong password
            stuck = jump;
            unanswered = question;
        }
        return NO_ANSWER;
    }

    /** ssh starts the question with the user and the host. So an ssh in a ProxyCommand does not get the password. */
    private boolean isForPassword(String question) {
        String name = node.config().user();
        String host = Objects.requireNonNullElse(
                node.config().hostKeyAlias(), node.config().host());
        String interactive = "(" + name + "@" + host + ")";
        List<String> plain = List.of(name, name.substring(0, Math.min(name.length(), 30)));
        return plain.stream().anyMatch(shown -> question.equals(shown + "@" + host + "'s password:"))
                || (question.startsWith(interactive)
                        && !CODE.matcher(question.substring(interactive.length()))
                                .find());
    }

    /** Who asked a question that ends the login: the number of a jump host, or empty for the node; otherwise null. */
    @Nullable
    String stuck() {
        return stuck;
    }

    /** The question that nobody could answer; null if there was none. */
    @Nullable
    String unanswered() {
        return unanswered;
    }

    boolean askedUser() {
        return askedUser;
    }

    boolean gavePassword() {
        return gavePassword;
    }

    /** Why the key could not be decrypted; null if that was no problem. */
    @Nullable
    TransportException passphraseFailure(Path key) {
        // ssh shortens the path
        String path = key.toString();
        if (!locked.contains(PASSPHRASE + path.substring(0, Math.min(path.length(), 100)) + "':")) {
            return null;
        }
        return node.deployment().keyPassword() == null
                ? new TransportFailure(
                        Kind.KEY,
                        Messages.text("PrivateKeys.missingPassphrase", key),
                        Messages.text("PrivateKeys.passphraseOrAgentHint"))
                : new TransportFailure(
                        Kind.KEY,
                        Messages.text("PrivateKeys.wrongPassphrase", key),
                        Messages.text("PrivateKeys.passphraseHint"));
    }

    /** Lets another login ask the user. */
    @Override
    public void close() {
        if (withUser != null) {
            withUser = null;
            user.turn().release();
        }
    }
}
