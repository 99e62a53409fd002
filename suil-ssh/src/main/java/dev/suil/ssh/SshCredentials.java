package dev.suil.ssh;

import dev.suil.ssh.internal.settings.GivenCredentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys with which a run logs in, and the hosts that it trusts. The settings in a node's {@code deployment} apply as
 * well. Immutable. Do not implement this interface:
 *
 * <pre>{@code
 * settings.withSsh(SshCredentials.none().withKey(vault.read("deploy-key")).withKnownHosts(knownHosts));
 * }</pre>
 */
public interface SshCredentials {

    /** What {@code ssh} would use: {@code ~/.ssh}, {@code /etc/ssh} and the agent. This is the default. */
    static SshCredentials ofUser() {
        return GivenCredentials.OF_USER;
    }

    /** Nothing of this user or machine: no configuration, no keys, no known hosts and no agent. */
    static SshCredentials none() {
        return new GivenCredentials(false, List.of(), "");
    }

    /**
     * Adds a key. These keys are tried first, in order.
     *
     * @param text the content of a private key file, in OpenSSH or PEM format
     * @throws IllegalArgumentException if it is something else, such as a path or a public key
     */
    SshCredentials withKey(String text);

    /** Like {@link #withKey(String)}, for a key that is encrypted. */
    SshCredentials withKey(String text, @Nullable String passphrase);

    /**
     * Adds hosts to trust.
     *
     * @param text lines as in a {@code known_hosts} file
     * @throws IllegalArgumentException if a line has no host and key, as when this is a path
     */
    SshCredentials withKnownHosts(String text);
}
