package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.HostKey;
import dev.suil.ssh.internal.transport.config.ConfigFile;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node or jump host to connect to, with its connection settings.
 *
 * @param label the host's name in messages
 * @param deployment the node's deployment; a jump host uses it too, except for the password and the pinned host key
 * @param config ssh's configuration for this host
 * @param jump whether it is a jump host
 * @param ordinary the node with its ordinary settings, if these are its bootstrap settings; otherwise null
 * @param seen the key that the host has shown on another connection; null for none
 */
record Target(
        String label,
        Deployment deployment,
        GivenCredentials credentials,
        ChildEnvironment children,
        SshConfig config,
        boolean jump,
        @Nullable Target ordinary,
        @Nullable HostKey seen) {

    private static final List<String> DEFAULT_KEYS =
            List.of("id_rsa", "id_ecdsa", "id_ed25519", "id_ecdsa_sk", "id_ed25519_sk", "id_dsa", "id_xmss");

    /** The {@code known_hosts} files. A new key is added to the first one. */
    List<Path> knownHosts() {
        return config.knownHosts(deployment);
    }

    /** The name that the host certificate must contain. */
    String certifiedName() {
        return config.hostKeyAlias() == null ? config.host() : config.hostKeyAlias();
    }

    /** The {@code ProxyCommand} for the host; null if there is none, or if the data sets jump hosts instead. */
    @Nullable
    String proxyCommand() {
        return !jump && deployment.proxyJump() != null ? null : config.proxyCommand();
    }

    /** The file named by {@code ssh_key}; null if it is not set. */
    @Nullable
    Path key() {
        String key = deployment.key();
        return key == null ? null : SshConfig.path(key);
    }

    /** The other keys to try, from the ssh configuration. */
    List<Path> identityFiles() {
        return config.identityFiles().stream()
                .filter(file -> deployment.lookForKeys() || !isDefaultKey(file))
                .toList();
    }

    /** Whether ssh tries this file for every host, so that it says nothing about this one. */
    static boolean isDefaultKey(Path file) {
        return home().resolve(".ssh").equals(file.getParent())
                && DEFAULT_KEYS.contains(file.getFileName().toString());
    }

    /** The socket of the agent to use; null for none. */
    @Nullable
    Path agent() {
        return deployment.allowAgent() ? config.agent() : null;
    }

    /** The socket of the agent that the host may use; null for none. A jump host may never use the agent. */
    @Nullable
    Path forwardedAgent() {
        boolean forward = deployment.forwardAgent() || config.forwardAgent();
        return forward && !jump ? config.agent() : null;
    }

    /** Throws if the ssh configuration restricts the connection in a way that only {@code ssh} can follow. */
    void requireSupport() throws TransportException {
        if (config.isOn("proxyusefdpass") && proxyCommand() != null) {
            throw Failures.unsupported(this, "ProxyUseFdpass");
        }
        String timeouts = config.text("channeltimeout");
        if (timeouts != null && ConfigFile.words(timeouts).stream().anyMatch(Target::endsCommands)) {
            throw Failures.unsupported(this, "ChannelTimeout");
        }
        // an installed ssh has already applied these, or converted their units
        if (!config.fromClient() && config.text("refuseconnection") != null) {
            throw Failures.unsupported(this, "RefuseConnection");
        }
        if (!config.fromClient() && config.isOff("canonicalizefallbacklocal")) {
            throw Failures.unsupported(this, "CanonicalizeFallbackLocal");
        }
        String rekey = config.text("rekeylimit");
        if (!config.fromClient() && rekey != null && !rekey.matches("default( none)?")) {
            throw Failures.unsupported(this, "RekeyLimit");
        }
    }

    /** @param timeout as {@code type=interval} */
    private static boolean endsCommands(String timeout) {
        String[] parts = timeout.split("=", 2);
        return parts.length == 2
                && !parts[1].matches("0|none")
                && (parts[0].equals("global") || ConfigFile.matches(List.of(parts[0]), "session"));
    }

    private static Path home() {
        return Path.of(System.getProperty("user.home"));
    }
}
