package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.config.ConfigFile;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.jspecify.annotations.Nullable;

/** Runs the program of the {@code KnownHostsCommand} option, which prints more lines for {@code known_hosts}. */
final class KnownHostsCommand {

    private static final String OPTION = "KnownHostsCommand";
    private static final int SECONDS = 20;

    private KnownHostsCommand() {}

    /**
     * Returns {@code known} with the lines of the program.
     *
     * @param key the key that the host shows; null before the connection
     */
    static KnownHosts add(KnownHosts known, Target target, @Nullable PublicKeyEntry key) throws TransportException {
        SshConfig config = target.config();
        String command = Objects.requireNonNull(config.text("knownhostscommand"));
        if (command.replace("%%", "").matches(".*%[^dhnpruHIKft].*")) {
            throw Failures.unsupported(target, OPTION);
        }
        Map<String, String> tokens = Map.of(
                "H", known.name(),
                "I", key == null ? "ORDER" : "HOSTNAME",
                "t", key == null ? "NONE" : key.getKeyType(),
                "f", key == null ? "NONE" : KnownHosts.fingerprint(key),
                "K", key == null ? "NONE" : Base64.getEncoder().encodeToString(key.getKeyData()));
        List<String> words = ConfigFile.words(command).stream()
                .map(word -> config.tokens().expand(word, tokens))
                .toList();
        try {
            return known.with(Path.of(OPTION), run(words, target.children()));
        } catch (IOException e) {
            throw new TransportFailure(
                    Kind.HOST_KEY_UNKNOWN,
                    Messages.text("KnownHostsCommand.failed", target.label(), e.getMessage()),
                    target.children()
                            .withNote(
                                    Messages.text("Failures.orOpenSsh", Messages.text("KnownHostsCommand.failedHint"))),
                    e);
        }
    }

    private static List<String> run(List<String> words, ChildEnvironment children) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectInput(new File("/dev/null"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        children.clean(builder.environment());
        Process process = builder.start();
        CompletableFuture<Process> unused = process.onExit()
                .orTimeout(SECONDS, TimeUnit.SECONDS)
                .whenComplete((done, late) -> {
                    if (late != null) {
                        process.descendants().forEach(ProcessHandle::destroyForcibly);
                        process.destroyForcibly();
                    }
                });
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        int status = process.onExit().join().exitValue();
        if (status != 0) {
            throw new IOException(Messages.text("KnownHostsCommand.status", status));
        }
        return output.lines().toList();
    }
}
