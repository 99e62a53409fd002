package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys with which a run logs in, and the hosts that it trusts. The settings in a node's {@code deployment} apply as
 * well. Immutable:
 *
 * <pre>{@code
 * settings.withSsh(SshCredentials.none().withKey(vault.read("deploy-key")).withKnownHosts(knownHosts));
 * }</pre>
 */
public final class SshCredentials {

    private final boolean ofUser;
    private final List<PrivateKey> keys;
    private final String knownHosts;

    /** The text of a private key, and its passphrase if it has one. Neither {@code toString} nor Jackson shows them. */
    public record PrivateKey(String text, @Nullable String passphrase) {

        @JsonValue
        @Override
        public String toString() {
            return "***";
        }
    }

    private SshCredentials(boolean ofUser, List<PrivateKey> keys, String knownHosts) {
        this.ofUser = ofUser;
        this.keys = List.copyOf(keys);
        this.knownHosts = knownHosts;
    }

    /** What {@code ssh} would use: {@code ~/.ssh}, {@code /etc/ssh} and the agent. This is the default. */
    public static SshCredentials ofUser() {
        return new SshCredentials(true, List.of(), "");
    }

    /** Nothing of this user or machine: no configuration, no keys, no known hosts and no agent. */
    public static SshCredentials none() {
        return new SshCredentials(false, List.of(), "");
    }

    /**
     * Adds a key. These keys are tried first, in order.
     *
     * @param text the content of a private key file, in OpenSSH or PEM format
     * @throws IllegalArgumentException if it is something else, such as a path or a public key
     */
    public SshCredentials withKey(String text) {
        return withKey(text, null);
    }

    /** Like {@link #withKey(String)}, for a key that is encrypted. */
    public SshCredentials withKey(String text, @Nullable String passphrase) {
        if (!text.contains("PRIVATE KEY-----")) {
            throw new IllegalArgumentException(Messages.text("SshCredentials.noKey"));
        }
        List<PrivateKey> more = new ArrayList<>(keys);
        more.add(new PrivateKey(text, passphrase));
        return new SshCredentials(ofUser, more, knownHosts);
    }

    /**
     * Adds hosts to trust.
     *
     * @param text lines as in a {@code known_hosts} file
     * @throws IllegalArgumentException if a line has no host and key, as when this is a path
     */
    public SshCredentials withKnownHosts(String text) {
        List<String> lines = TextFiles.plain(text).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).matches("|#.*|(@\\S+\\s+)?\\S+\\s+\\S+\\s+AAAA.*")) {
                throw new IllegalArgumentException(Messages.text("SshCredentials.noKnownHost", i + 1));
            }
        }
        return new SshCredentials(ofUser, keys, knownHosts + String.join("\n", lines) + "\n");
    }

    /** Whether {@code ~/.ssh}, {@code /etc/ssh} and the agent are used. */
    public boolean isOfUser() {
        return ofUser;
    }

    /** The keys that were added. */
    public List<PrivateKey> keys() {
        return keys;
    }

    /** The lines of known hosts that were added. */
    public String knownHosts() {
        return knownHosts;
    }

    @JsonValue
    @Override
    public String toString() {
        return "SshCredentials[ofUser=" + ofUser + ", keys=" + keys.size() + "]";
    }
}
