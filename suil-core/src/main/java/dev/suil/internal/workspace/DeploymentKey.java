package dev.suil.internal.workspace;

import dev.suil.internal.support.text.Messages;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of {@code deployment}, and the values that they take. */
public enum DeploymentKey {
    CONNECTOR(Takes.CONNECTOR),
    SSH_HOST(Takes.TEXT),
    SSH_PORT(Takes.PORT),
    SSH_USER(Takes.TEXT),
    SSH_PASSWORD(Takes.CREDENTIAL),
    SSH_KEY(Takes.TEXT),
    SSH_KEY_PASSWORD(Takes.CREDENTIAL),
    SSH_KNOWN_HOSTS_FILE(Takes.TEXTS),
    SSH_HOST_KEY(Takes.TEXT),
    SSH_ACCEPT_UNKNOWN_HOSTS(Takes.BOOLEAN),
    SSH_ALLOW_AGENT(Takes.BOOLEAN),
    SSH_LOOK_FOR_KEYS(Takes.BOOLEAN),
    SSH_FORWARD_AGENT(Takes.BOOLEAN),
    SSH_CONFIG_FILE(Takes.TEXT),
    SSH_PROXY_JUMP(Takes.TEXT),
    SSH_CONNECT_TIMEOUT(Takes.SECONDS),
    SSH_CONNECT_RETRIES(Takes.COUNT),
    SSH_CONNECT_RETRY_MIN_DELAY(Takes.SECONDS),
    SSH_CONNECT_RETRY_MAX_DELAY(Takes.SECONDS),
    SSH_KEEPALIVE(Takes.SECONDS),
    SUDO(Takes.SUDO),
    SUDO_USER(Takes.TEXT),
    SUDO_PASSWORD(Takes.CREDENTIAL),
    BOOTSTRAP(Takes.LOGIN),
    CONFIRM(Takes.WAIT),
    WATCH(Takes.WAIT),
    ON_FAILURE(Takes.FAILURE),
    WORKSPACE(Takes.TEXT),
    PRUNE(Takes.PRUNING),
    ADOPT_ACCESS(Takes.BOOLEAN);

    /** The kind of value that a key takes. */
    public enum Takes {
        TEXT("string"),
        TEXTS(Messages.text("DeploymentKey.strings")),
        CREDENTIAL(Messages.text("DeploymentKey.credential")),
        BOOLEAN(Messages.text("Scalars.yesOrNo")),
        PORT(Messages.text("DeploymentKey.port")),
        COUNT(Messages.text("DeploymentKey.count")),
        /** A number of seconds, which can have a fraction. */
        SECONDS(Messages.text("DeploymentKey.seconds")),
        /** A number of seconds, {@code no} for 0, or {@code yes} for the default. */
        WAIT(Messages.text("DeploymentKey.confirm")),
        CONNECTOR(Messages.text("DeploymentKey.transport")),
        /** A mapping with the keys that are {@link DeploymentKey#isLogin part of a login}. */
        LOGIN(Messages.text("DeploymentKey.login")),
        FAILURE(Messages.text("DeploymentKey.onFailure")),
        PRUNING(Messages.text("DeploymentKey.pruning")),
        SUDO(Messages.text("DeploymentKey.sudo"));

        private final String words;

        Takes(String words) {
            this.words = words;
        }

        /** The description in messages and in the reference documentation, such as {@code yes or no}. */
        public String words() {
            return words;
        }
    }

    private final Takes takes;

    DeploymentKey(Takes takes) {
        this.takes = takes;
    }

    public Takes takes() {
        return takes;
    }

    /** The key as it is written, such as {@code ssh_host}. */
    public String key() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    /** Whether the key says how to log in and get privileges. Only these keys are valid in {@code bootstrap}. */
    public boolean isLogin() {
        return name().startsWith("SSH_") || name().startsWith("SUDO");
    }

    /** The key that corresponds to an Ansible variable. */
    public static Optional<DeploymentKey> ofAnsible(String variable) {
        return Optional.ofNullable(
                switch (variable) {
                    case "ansible_host", "ansible_ssh_host" -> SSH_HOST;
                    case "ansible_port", "ansible_ssh_port" -> SSH_PORT;
                    case "ansible_user", "ansible_ssh_user" -> SSH_USER;
                    case "ansible_password", "ansible_ssh_pass", "ansible_ssh_password" -> SSH_PASSWORD;
                    case "ansible_private_key_file", "ansible_ssh_private_key_file" -> SSH_KEY;
                    case "ansible_timeout", "ansible_ssh_timeout" -> SSH_CONNECT_TIMEOUT;
                    case "ansible_ssh_retries" -> SSH_CONNECT_RETRIES;
                    case "ansible_become" -> SUDO;
                    case "ansible_become_user" -> SUDO_USER;
                    case "ansible_become_pass", "ansible_become_password", "ansible_sudo_pass" -> SUDO_PASSWORD;
                    default -> null;
                });
    }

    public static Optional<DeploymentKey> of(String key) {
        return Stream.of(values()).filter(known -> known.key().equals(key)).findFirst();
    }

    /** All keys, for suggestions. */
    public static List<String> keys() {
        return Stream.of(values()).map(DeploymentKey::key).toList();
    }
}
