package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.mina.Failures;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What one {@code ssh -v} has logged, and what that means for the user. ssh does not translate its messages. */
final class SshLog {

    private static final int LONGEST = 1 << 20;
    private static final int LINES_SHOWN = 4;
    private static final Pattern HOST_KEY =
            Pattern.compile("debug1: Server host (?:key|certificate): (\\S+) (SHA256:[^\\s,]+).*");
    private static final Pattern OFFERED =
            Pattern.compile("debug1: (?:Offering public|Trying private) key: (.*?)(?: \\S+ SHA256:.*)?");
    private static final Pattern NO_ERROR =
            Pattern.compile("debug\\d: .*|OpenSSH_.*|Authenticated .*|Warning: Permanently added .*|@.*|\\s*");

    private final List<String> lines;

    /** Reads a log, which is empty if ssh has not written one. */
    SshLog(Path file) throws IOException {
        try (InputStream in = Files.exists(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
            lines = new String(in.readNBytes(LONGEST), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }

    /** The key that the host has shown; null if ssh did not get that far. */
    @Nullable
    HostKey hostKey() {
        return lines.stream()
                .map(HOST_KEY::matcher)
                .filter(Matcher::matches)
                .map(found -> new HostKey(found.group(1).replace("-cert-v01@openssh.com", ""), found.group(2)))
                .findFirst()
                .orElse(null);
    }

    boolean loggedIn() {
        return lines.stream()
                .anyMatch(line -> line.startsWith("Authenticated to ")
                        || line.matches("debug1: (Authentication succeeded|.*master session id).*"));
    }

    /** Whether a master has passed the exit status of the command on to this client. Needs {@code -vv}. */
    boolean hasExitStatus() {
        return lines.stream().anyMatch(line -> line.startsWith("debug2: Received exit status from master"));
    }

    /** Whether the login needed nothing but a key. */
    boolean keySufficed() {
        return lines.stream().anyMatch(line -> line.matches("Authenticated to .* using \"publickey\"[.]"))
                && !hasPartialSuccess();
    }

    private boolean hasPartialSuccess() {
        return lines.stream().anyMatch(line -> line.matches("Authenticated .*with partial success.*"));
    }

    private List<String> errorLines() {
        return lines.stream().filter(NO_ERROR.asMatchPredicate().negate()).toList();
    }

    /** The last errors, on one line; empty if there are none. */
    String errors() {
        List<String> all = errorLines();
        return String.join("; ", all.subList(Math.max(0, all.size() - LINES_SHOWN), all.size()));
    }

    boolean has(String text) {
        return lines.stream().anyMatch(line -> !line.startsWith("debug") && line.contains(text));
    }

    /** The first group of the pattern in the first error that contains it; null if none does. */
    @Nullable
    String find(String regex) {
        return errorLines().stream()
                .map(Pattern.compile(regex)::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
    }

    /** Explains why this ssh did not log in. */
    TransportException failure(Hop hop, HostTrust trust, Prompts prompts) {
        String where = Messages.text(
                "Failures.address",
                hop.label(),
                hop.config().host(),
                hop.config().port());
        if (has("Host key verification failed")) {
            return trust.refusal(this);
        } else if (has("Permission denied (") || has("Too many authentication failures")) {
            return rejected(hop, prompts);
        } else if (has("Could not resolve hostname")) {
            return unreachable(
                    Messages.text("Dialer.unresolvedHost", hop.config().host(), hop.label()),
                    Messages.text("Dialer.unresolvedHostHint"));
        } else if (find("(connect to host .*: Connection refused)") != null) {
            return unreachable(
                    Messages.text("Failures.refusesConnection", where), Messages.text("Failures.portRefusedHint"));
        } else if (has("No route to host") || has("Network is unreachable")) {
            return unreachable(Messages.text("Failures.noRoute", where), Messages.text("Failures.networkHint"));
        } else if (has("timed out") && hostKey() == null) {
            return unreachable(
                    Messages.text(
                            "Failures.timedOut",
                            where,
                            Hop.seconds(hop.deployment().connectTimeout()) + " s"),
                    Messages.text("Failures.noAnswerHint"));
        } else if (has("Unable to negotiate")) {
            return unreachable(
                    Messages.text("SshLog.failed", hop.label(), errors()), Messages.text("SshLog.algorithmsHint"));
        } else if (has("Connection closed by") || has("Connection reset") || has("Broken pipe")) {
            return hostKey() == null
                    ? Failures.hungUp(hop.label(), null)
                    : new TransportFailure(
                            Kind.LOST,
                            Messages.text("Failures.closedAtLogin", hop.config().user() + "@" + hop.label()),
                            Messages.text("Failures.sshdLogHint"));
        }
        return unreachable(Messages.text("SshLog.failed", hop.label(), errors()), Messages.text("SshLog.failedHint"));
    }

    /** Explains why the host did not accept the login. */
    TransportException rejected(Hop hop, Prompts prompts) {
        Path key = hop.key();
        if (key != null) {
            TransportException locked = prompts.passphraseFailure(key);
            String broken = find("Load key \"" + Pattern.quote(key.toString()) + "\": (.*)");
            if (locked != null) {
                return locked;
            } else if (broken != null) {
                return new TransportFailure(
                        Kind.KEY,
                        Messages.text("PrivateKeys.unreadable", key, broken),
                        Messages.text("SshLog.keyHint"));
            }
        }
        List<String> tried = new ArrayList<>(lines.stream()
                .map(OFFERED::matcher)
                .filter(Matcher::matches)
                .filter(found -> found.group().contains("Offering") || new File(found.group(1)).exists())
                .map(found -> found.group(1))
                .toList());
        if (!hop.jump() && prompts.gavePassword()) {
            tried.add(Messages.text("Failures.password"));
        }
        String message = Messages.text(
                "Failures.loginRejected",
                hop.config().user() + "@" + hop.label(),
                tried.isEmpty() ? Messages.text("Failures.nothingOffered") : String.join(", ", tried));
        String question = prompts.unanswered();
        String more = find("Permission denied \\((.*)\\)");
        if (question == null && more != null && hasPartialSuccess()) {
            message = Messages.text(
                    "Failures.secondFactor", hop.config().user() + "@" + hop.label(), more.replace(",", " or "), "");
        }
        if (question != null) {
            message += Messages.text("SshLog.asks", question);
        } else if (!errors().isEmpty()) {
            message += Messages.text("SshLog.reports", errors());
        }
        String hint;
        if (question != null || hasPartialSuccess()) {
            hint = Messages.text("SshLog.questionHint");
        } else if (has("Too many authentication failures") && tried.size() > 1) {
            hint = Messages.text("Failures.tooManyKeysHint");
        } else {
            hint = Messages.text("Failures.loginRejectedHint");
        }
        return new TransportFailure(Kind.AUTHENTICATION, message, hint);
    }

    private static TransportException unreachable(String message, String hint) {
        return new TransportFailure(Kind.UNREACHABLE, message, hint);
    }
}
