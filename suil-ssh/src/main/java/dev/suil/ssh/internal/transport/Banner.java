package dev.suil.ssh.internal.transport;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.io.IOException;

/**
 * The text that a server sends during a login. If PAM refuses a login, this is the only place that says why.
 *
 * @param text as the server has sent it; empty if it has sent none
 */
public record Banner(String text) {

    /** The start of what systemd writes to {@code /run/nologin}. It is not translated. */
    private static final String BOOTING = "System is booting up";

    private static final int SHOWN = 400;

    /** Adds this text to a refused login. A host that is still booting counts as not reachable yet. */
    public TransportException explain(TransportException failure, String login) {
        if (text.isBlank() || (Kind.of(failure) != Kind.AUTHENTICATION && Kind.of(failure) != Kind.LOST)) {
            return failure;
        } else if (text.contains(BOOTING)) {
            return new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("Banner.booting", login, shown()),
                    Messages.text("Banner.bootingHint"),
                    new Booting(failure));
        }
        return new TransportFailure(
                Kind.of(failure),
                Messages.text("Banner.says", failure.getMessage(), shown()),
                failure.hint(),
                failure.getCause());
    }

    /** The end of the text, on one line. The reason comes after any legal notice. */
    private String shown() {
        String line = text.replaceAll("[\\s\\p{Cc}\\p{Cf}]+", " ").strip();
        return line.length() <= SHOWN ? line : "..." + line.substring(line.length() - SHOWN);
    }

    /** Whether the host has refused the login only because it is still booting. */
    public static boolean isBooting(TransportException failure) {
        return failure.getCause() instanceof Booting;
    }

    private static final class Booting extends IOException {
        private static final long serialVersionUID = 1L;

        Booting(Throwable cause) {
            super(cause);
        }
    }
}
