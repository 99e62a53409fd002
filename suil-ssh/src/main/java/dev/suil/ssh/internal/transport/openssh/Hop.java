package dev.suil.ssh.internal.transport.openssh;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.internal.transport.config.SshAddress;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node or jump host for which one {@code ssh} runs. The node's data becomes options on its command line, and ssh
 * takes the rest from its configuration.
 *
 * @param label the host's name in messages
 * @param config ssh's configuration for this host, with the user and port of the data
 * @param fallback whether ssh stands in for the built-in client, and must keep its rules
 */
record Hop(String label, SshAddress address, Deployment deployment, SshConfig config, boolean jump, boolean fallback) {

    /** The file named by {@code ssh_key}; null if it is not set. */
    @Nullable
    Path key() {
        String key = deployment.key();
        return key == null ? null : SshConfig.path(key).toAbsolutePath();
    }

    /** Whether ssh may get in by a way that suil cannot check, such as Kerberos or the keychain of macOS. */
    boolean mayNeedNoPassphrase() {
        String shared = jump && !fallback ? config.text("controlpath") : null;
        return (shared != null && Files.exists(Path.of(shared)))
                || config.text("pkcs11provider") != null
                || config.isOn("hostbasedauthentication")
                || (config.isOn("gssapiauthentication") && hasKerberos())
                || System.getProperty("os.name").startsWith("Mac");
    }

    /** Whether the user's configuration already shares the connection to this host. */
    boolean isSharedByUser() {
        String socket = fallback ? null : config.text("controlpath");
        return socket != null
                && (Files.exists(Path.of(socket))
                        || !(config.isOff("controlmaster") || config.isOff("controlpersist")));
    }

    /** Debian turns {@code GSSAPIAuthentication} on for everyone. */
    private boolean hasKerberos() {
        return Files.exists(Path.of("/etc/krb5.conf"))
                || config.tokens().environment().keySet().stream().anyMatch(name -> name.startsWith("KRB5"));
    }

    boolean forwardsAgent() {
        return !jump && (deployment.forwardAgent() || !config.isOff("forwardagent"));
    }

    /** The options that the node and its jump hosts have in common, each as {@code Keyword=value}. */
    List<String> options() {
        List<String> options = new ArrayList<>(List.of(
                "ClearAllForwardings=yes",
                "ForwardX11=no",
                "Tunnel=no",
                "PermitLocalCommand=no",
                "RemoteCommand=none",
                "FingerprintHash=sha256"));
        if (fallback && config.isOn("gssapikeyexchange")) {
            // this exchange checks no host key
            options.add("GSSAPIKeyExchange=no");
        }
        if (!deployment.keepalive().isZero()) {
            options.add("ServerAliveInterval=" + seconds(deployment.keepalive()));
            options.add("ServerAliveCountMax=" + MasterConnection.DEAD_AFTER);
        }
        if (!deployment.allowAgent()) {
            options.add("IdentityAgent=none");
        }
        Path agent = config.agent();
        boolean named = !config.isOff("forwardagent") && !config.forwardAgent();
        if (forwardsAgent() && !named && agent != null) {
            options.add("ForwardAgent=" + (deployment.allowAgent() ? "yes" : quoted(agent)));
        }
        Path key = key();
        if (key != null) {
            options.add("IdentityFile=" + quoted(key));
        }
        if (!deployment.lookForKeys()) {
            options.add("IdentityFile=none");
        } else if (key != null) {
            // ssh drops its default keys if another one is named
            config.values("identityfile").stream()
                    .filter(file -> file.matches("~/[.]ssh/id_\\w+") && Files.exists(SshConfig.path(file)))
                    .forEach(file -> options.add("IdentityFile=" + file));
        }
        return options;
    }

    /** The arguments after the options. No name can be read as an option. */
    List<String> destination() {
        List<String> words = new ArrayList<>();
        String file = deployment.configFile();
        if (file != null) {
            words.addAll(List.of("-F", SshConfig.path(file).toString()));
        }
        if (address.user() != null) {
            words.addAll(List.of("-l", address.user()));
        }
        if (address.port() != null) {
            words.addAll(List.of("-p", address.port().toString()));
        }
        words.addAll(List.of("--", address.host()));
        return words;
    }

    /** A path as the value of an option, in which ssh replaces tokens and splits words. */
    static String quoted(Path path) {
        String text = path.toAbsolutePath().toString();
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
    }

    /** Whole seconds, rounded up, because 0 would turn a limit off. */
    static long seconds(Duration limit) {
        return Math.max(1, limit.plusMillis(999).toSeconds());
    }
}
