package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import dev.suil.ssh.internal.transport.UnsupportedByClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.NamedResource;
import org.jspecify.annotations.Nullable;

/** Explains why a connection failed and what to do. MINA reports little more than that it failed. */
public final class Failures {

    private Failures() {}

    /** Explains why the TCP connection failed. */
    static TransportException connect(Target target, String address, Throwable cause) {
        String where = Messages.text(
                "Failures.address", target.label(), address, target.config().port());
        Throwable root = root(cause);
        String text = root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
        if (root instanceof TimeoutException || isTimeout(root)) {
            return unreachable(
                    Messages.text(
                            "Failures.timedOut", where, text(target.deployment().connectTimeout())),
                    Messages.text("Failures.noAnswerHint"),
                    cause);
        }
        if (root instanceof ConnectException) {
            return unreachable(
                    Messages.text("Failures.refusesConnection", where),
                    Messages.text("Failures.portRefusedHint"),
                    cause);
        }
        if (root instanceof NoRouteToHostException) {
            return unreachable(Messages.text("Failures.noRoute", where), Messages.text("Failures.networkHint"), cause);
        }
        // the host may close the connection while MINA is still setting up the session; MINA then fails with
        // IllegalStateException
        if ((root instanceof IOException && isReset(root)) || root instanceof IllegalStateException) {
            return hungUp(target.label(), cause);
        }
        return unreachable(
                Messages.text("Failures.unreachable", where, text), Messages.text("Failures.addressHint"), cause);
    }

    /** Explains why the session ended, or timed out, before the host's key was accepted. */
    static TransportException handshake(Attempt attempt, boolean late) {
        TransportException refusal = attempt.refusal;
        if (refusal != null) {
            return refusal;
        }
        Target target = attempt.target;
        String who = target.label();
        if (late) {
            return unreachable(
                    Messages.text(
                            "Failures.silent", who, text(target.deployment().connectTimeout())),
                    Messages.text("Failures.overloadedHint", target.config().port()),
                    attempt.trouble);
        }
        String farewell = attempt.farewell;
        if (farewell != null) {
            return unreachable(
                    Messages.text("Failures.disconnects", who, farewell),
                    Messages.text("Failures.sshdLogHint"),
                    attempt.trouble);
        }
        Throwable trouble = attempt.trouble;
        if (trouble == null || (root(trouble) instanceof IOException && isReset(root(trouble)))) {
            return hungUp(target.label(), trouble);
        }
        String why = String.valueOf(root(trouble).getMessage());
        return unreachable(
                Messages.text("Failures.negotiationFailed", who, why),
                algorithmsHint(attempt, why),
                why.contains("Unable to negotiate")
                        ? new UnsupportedByClientException(Messages.text("Failures.lacksAlgorithm"), false, trouble)
                        : trouble);
    }

    /** @param why MINA's message, which ends with the host's algorithms of the kind that failed */
    private static String algorithmsHint(Attempt attempt, String why) {
        String offer = why.substring(Math.max(0, why.indexOf("server: ")));
        List<String> theirs = List.of(offer.split("[ ,)]", -1));
        Map<String, List<? extends NamedResource>> ours = Map.of(
                "KexAlgorithms", Algorithms.keyExchanges(),
                "HostKeyAlgorithms", attempt.check.algorithms(),
                "Ciphers", Algorithms.ciphers(),
                "MACs", Algorithms.macs());
        for (Map.Entry<String, List<? extends NamedResource>> option : ours.entrySet()) {
            if (option.getValue().stream().anyMatch(algorithm -> theirs.contains(algorithm.getName()))) {
                return Messages.text("Failures.orOpenSsh", Messages.text("Failures.optionHint", option.getKey()));
            }
        }
        return offer.contains("mlkem") || offer.contains("sntrup")
                ? Messages.text("Failures.postQuantumHint")
                : Messages.text("Failures.orOpenSsh", Messages.text("Failures.algorithmsHint"));
    }

    /** An option of the ssh configuration that restricts the connection, and that only {@code ssh} can follow. */
    static TransportException unsupported(Target target, String option) {
        return unreachable(
                Messages.text("Failures.unsupportedOption", target.label(), option),
                Messages.text("Failures.openSshHint"),
                null);
    }

    static TransportException noAlgorithm(Target target, String option) {
        return unreachable(
                Messages.text("Failures.noAlgorithm", target.label(), option),
                Messages.text("Failures.openSshHint"),
                new UnsupportedByClientException(Messages.text("Failures.lacksAlgorithm"), false, null));
    }

    /** Explains why no authentication method was accepted, or why the session ended during authentication. */
    static TransportException authentication(
            Attempt attempt, ClientSession session, boolean passwordSet, Throwable cause, Duration limit) {
        String who = session.getUsername() + "@" + attempt.target.label();
        if (root(cause) instanceof TimeoutException || isTimeout(root(cause))) {
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text("Failures.loginTimedOut", who, text(limit)),
                    Messages.text("Failures.sshdLogHint"),
                    cause);
        }
        if (attempt.keys.agentRefused() && !passwordSet) {
            String reason = Messages.text("Failures.agentRefuses", who);
            return new TransportFailure(
                    Kind.AUTHENTICATION,
                    reason,
                    Messages.text("Failures.orOpenSsh", Messages.text("Failures.agentRefusesHint")),
                    new UnsupportedByClientException(reason, false, cause));
        }
        List<String> tried = new ArrayList<>(attempt.keys.tried());
        if (passwordSet) {
            tried.add(Messages.text("Failures.password"));
        }
        String farewell = attempt.farewell;
        if (farewell == null && session.isClosed()) {
            return new TransportFailure(
                    Kind.LOST,
                    Messages.text("Failures.closedAtLogin", who),
                    Messages.text("Failures.sshdLogHint"),
                    cause);
        }
        if (farewell == null && !attempt.wanted.isEmpty()) {
            return new TransportFailure(
                    Kind.AUTHENTICATION,
                    Messages.text(
                            "Failures.secondFactor",
                            who,
                            String.join(" or ", attempt.wanted),
                            passwordSet ? Messages.text("Failures.passwordRejected") : ""),
                    Messages.text("Failures.secondFactorHint"),
                    cause);
        }
        String message = farewell == null
                ? Messages.text("Failures.loginRejected", who, list(tried))
                : Messages.text("Failures.disconnectedAtLogin", who, farewell, list(tried));
        List<String> skipped = attempt.keys.skipped();
        if (!skipped.isEmpty()) {
            message += Messages.text("Failures.notTried", String.join("; ", skipped));
        }
        String hint = farewell != null && tried.size() > 1
                ? Messages.text("Failures.tooManyKeysHint")
                : Messages.text("Failures.loginRejectedHint");
        if (!attempt.target.credentials().isOfUser()) {
            return new TransportFailure(Kind.AUTHENTICATION, message, Messages.text("Failures.givenKeysHint"), cause);
        } else if (attempt.keys.agentIsEmpty()) {
            hint = Messages.text("Failures.emptyAgentHint", hint);
        }
        return new TransportFailure(Kind.AUTHENTICATION, message, Messages.text("Failures.orOpenSsh", hint), cause);
    }

    /** Whether the host closed the connection immediately, as sshd does if it has too many connections. */
    public static boolean isHungUp(TransportException failure) {
        return failure.getCause() instanceof HungUp;
    }

    private static final class HungUp extends IOException {
        private static final long serialVersionUID = 1L;

        HungUp(@Nullable Throwable cause) {
            super(cause);
        }
    }

    /** The failure that {@link #isHungUp} recognises. */
    public static TransportException hungUp(String label, @Nullable Throwable cause) {
        return unreachable(
                Messages.text("Failures.closedImmediately", label),
                Messages.text("Failures.closedHint"),
                new HungUp(cause));
    }

    static TransportException unreachable(String message, String hint, @Nullable Throwable cause) {
        return new TransportFailure(Kind.UNREACHABLE, message, hint, cause);
    }

    static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String text(Duration limit) {
        return limit.toSeconds() > 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms";
    }

    private static String list(List<String> tried) {
        return tried.isEmpty() ? Messages.text("Failures.nothingOffered") : String.join(", ", tried);
    }

    private static boolean isTimeout(Throwable thrown) {
        return thrown.getClass().getSimpleName().contains("Timeout")
                || "Connection timed out".equals(thrown.getMessage());
    }

    private static boolean isReset(Throwable thrown) {
        String text = String.valueOf(thrown.getMessage());
        return text.contains("reset") || text.contains("Broken pipe") || text.contains("closed");
    }
}
