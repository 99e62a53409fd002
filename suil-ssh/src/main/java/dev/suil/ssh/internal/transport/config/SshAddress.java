package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A host as a user would pass it to {@code ssh}. A user or port that is null comes from the ssh configuration. */
public record SshAddress(
        @Nullable String user, String host, @Nullable Integer port) {

    private static final int MAX_JUMPS = 10;
    private static final Pattern FORM =
            Pattern.compile("(?:ssh://)?(?:([^@\\s]+)@)?(\\[[0-9A-Fa-f:.%a-z]+]|[^:\\s\\[\\]]+)(?::(\\d{1,5}))?/?");

    /**
     * Parses the {@code ProxyJump} option: hosts in connection order, separated by commas, each as
     * {@code [user@]host[:port]} or {@code ssh://[user@]host[:port]}.
     */
    public static List<SshAddress> jumps(@Nullable String text) throws TransportException {
        List<SshAddress> jumps = new ArrayList<>();
        if (text == null || text.isBlank() || text.equals("none")) {
            return jumps;
        }
        for (String part : text.split(",")) {
            Matcher form = FORM.matcher(part.strip());
            if (!form.matches() || form.group(2).startsWith("-")) {
                throw new TransportFailure(
                        Kind.UNREACHABLE,
                        Messages.text("ProxyJump.invalidJumpHost", part.strip()),
                        Messages.text("ProxyJump.syntaxHint"));
            }
            String port = form.group(3);
            String host = form.group(2).replaceFirst("^\\[(.*)]$", "$1");
            jumps.add(new SshAddress(form.group(1), host, port == null ? null : Integer.valueOf(port)));
        }
        return jumps;
    }

    /** Throws if there are so many jump hosts that the configuration must have a loop. */
    public static void checkJumps(int count) throws TransportException {
        if (count > MAX_JUMPS) {
            throw new TransportFailure(
                    Kind.UNREACHABLE,
                    Messages.text("Dialer.tooManyJumps", MAX_JUMPS),
                    Messages.text("Dialer.jumpLoopHint"));
        }
    }
}
