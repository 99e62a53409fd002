package dev.suil.ssh.internal.engine.fleet;

import dev.suil.data.KeyPath;
import dev.suil.data.Secret;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.internal.workspace.Deployment.Sudo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the secrets that are needed to connect to a node, so that a missing age key is found before suil connects. */
final class ConnectionSecrets {

    private ConnectionSecrets() {}

    /** The secrets that a connection with these settings may need. */
    static List<Secrets.Use> of(Deployment deployment) {
        List<Secrets.Use> uses = new ArrayList<>();
        add(deployment, KeyPath.of("deployment"), uses);
        @Nullable Deployment bootstrap = deployment.bootstrap();
        if (bootstrap != null && deployment.connector().isSsh()) {
            add(bootstrap, KeyPath.of("deployment", "bootstrap"), uses);
        }
        return uses;
    }

    private static void add(Deployment deployment, KeyPath path, List<Secrets.Use> uses) {
        if (deployment.connector().isSsh()) {
            add(deployment, path.child("ssh_password"), deployment.password(), uses);
            add(deployment, path.child("ssh_key"), deployment.secretKey(), uses);
            add(deployment, path.child("ssh_key_password"), deployment.keyPassword(), uses);
        }
        if (deployment.sudo() != Sudo.NEVER) {
            add(deployment, path.child("sudo_password"), deployment.sudoPassword(), uses);
        }
    }

    private static void add(
            Deployment deployment, KeyPath path, @Nullable Credential credential, List<Secrets.Use> uses) {
        @Nullable Secret secret = credential == null ? null : credential.secret();
        // bootstrap inherits the secrets that it does not set
        if (secret != null && uses.stream().noneMatch(use -> use.secret().equals(secret))) {
            uses.add(new Secrets.Use(deployment.node(), secret, path));
        }
    }
}
