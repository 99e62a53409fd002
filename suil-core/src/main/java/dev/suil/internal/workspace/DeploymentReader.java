package dev.suil.internal.workspace;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment.Connector;
import dev.suil.internal.workspace.Deployment.Credential;
import dev.suil.internal.workspace.Deployment.Sudo;
import dev.suil.internal.workspace.DeploymentKey.Takes;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a node's resolved {@code deployment}. */
public final class DeploymentReader {

    private static final KeyPath PATH = KeyPath.of("deployment");
    private static final String REVIEWED = "reviewed";
    private static final int MOST_SECONDS = 1_000_000;

    private final Entries<Value> entries;

    private DeploymentReader(Entries<Value> entries) {
        this.entries = entries;
    }

    /** The problems in a deployment: unknown keys and invalid values. */
    public static List<Problem> check(Mapping deployment) {
        Problems problems = new Problems();
        check(deployment.entries(), PATH, problems);
        return problems.list();
    }

    private static void check(Entries<Value> entries, KeyPath path, Problems problems) {
        for (int i = 0; i < entries.size(); i++) {
            String key = entries.key(i);
            Value value = entries.value(i);
            DeploymentKey known = DeploymentKey.of(key).orElse(null);
            if (known == null) {
                problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_UNKNOWN_KEY,
                                entries.keyOrigin(i),
                                Messages.text("DeploymentReader.unknownKey", key))
                        .withPath(path.child(key))
                        .withHint(hint(key)));
            } else if (!known.isLogin() && !path.equals(PATH)) {
                problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_UNKNOWN_KEY,
                                entries.keyOrigin(i),
                                Messages.text("DeploymentReader.notInBootstrap", key))
                        .withPath(path.child(key))
                        .withHint(Messages.text("DeploymentReader.notInBootstrapHint")));
            } else if (known.takes() == Takes.LOGIN && value instanceof Mapping login) {
                check(login.entries(), path.child(key), problems);
            } else if (known == DeploymentKey.SSH_KEY && isKeyText(value)) {
                problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_BAD_VALUE,
                                entries.keyOrigin(i),
                                Messages.text("DeploymentReader.keyText"))
                        .withPath(path.child(key))
                        .withHint(Messages.text("DeploymentReader.keyTextHint")));
            } else if (!fits(value, known == DeploymentKey.SSH_KEY ? Takes.CREDENTIAL : known.takes())) {
                problems.add(Problem.of(
                                ProblemCode.DEPLOYMENT_BAD_VALUE,
                                value.origin(),
                                Messages.text(
                                        "DeploymentReader.wrongType",
                                        key,
                                        known.takes().words(),
                                        value instanceof Scalar scalar ? "'" + scalar.text() + "'" : Kinds.one(value)))
                        .withPath(path.child(key)));
            }
        }
    }

    private static String hint(String unknown) {
        if (unknown.endsWith("host_key_checking")) { // the name in pyinfra and in Ansible, with the opposite meaning
            return Messages.text("DeploymentReader.hostKeyCheckingHint");
        }
        return DeploymentKey.ofAnsible(unknown.startsWith("ansible_") ? unknown : "ansible_" + unknown)
                .map(same -> Messages.text("Suggest.didYouMean", same.key()))
                .orElseGet(() -> Suggest.hint(unknown, DeploymentKey.keys()));
    }

    /** Messages show the name of a key file, so a key must never be taken for one. It may also be in Base64. */
    private static boolean isKeyText(Value value) {
        return value instanceof Scalar scalar
                && Stream.of("\n", "PRIVATE KEY", "PuTTY-User-Key", "b3BlbnNzaC1rZXkt", "LS0tLS1CRUdJT")
                        .anyMatch(scalar.text().strip()::contains);
    }

    private static boolean fits(Value value, Takes takes) {
        if (value instanceof Secret) {
            return takes == Takes.CREDENTIAL;
        } else if (value instanceof Sequence sequence) {
            return takes == Takes.TEXTS && sequence.items().stream().allMatch(Scalar.class::isInstance);
        }
        if (!(value instanceof Scalar scalar)) {
            return false;
        }
        if (scalar.isNull()) {
            return true;
        }
        String text = scalar.text();
        String word = text.toLowerCase(Locale.ROOT);
        return switch (takes) {
            case TEXT, TEXTS, CREDENTIAL -> true;
            case BOOLEAN -> Truth.ofWord(text) != null;
            case PORT -> text.matches("[0-9]{1,5}") && Integer.parseInt(text) >= 1 && Integer.parseInt(text) <= 65_535;
            case COUNT -> text.matches("[0-9]{1,4}");
            case SECONDS -> isSeconds(text);
            case WAIT -> Truth.ofWord(text) != null || isSeconds(text);
            case CONNECTOR -> List.of("ssh", "openssh", "local", "none").contains(word);
            case LOGIN -> false;
            case FAILURE -> word.equals("restore") || word.equals("keep");
            case PRUNING -> word.equals(REVIEWED) || Truth.ofWord(text) != null;
            case SUDO -> word.equals("auto") || Truth.ofWord(text) != null;
        };
    }

    private static boolean isSeconds(String text) {
        return text.matches("[0-9]{1,7}(\\.[0-9]{1,3})?")
                && new BigDecimal(text).compareTo(BigDecimal.valueOf(MOST_SECONDS)) <= 0;
    }

    /**
     * Returns the deployment with booleans and numbers converted to their proper types if they were written as strings.
     */
    public static Mapping typed(Mapping deployment) {
        return Contents.changed(deployment.entries(), deployment.origin(), (key, value) -> {
            Takes takes = DeploymentKey.of(key).map(DeploymentKey::takes).orElse(Takes.TEXT);
            if (takes == Takes.LOGIN && value instanceof Mapping login) {
                return typed(login);
            }
            return value instanceof Scalar scalar ? typed(scalar, takes) : value;
        });
    }

    private static Scalar typed(Scalar value, Takes takes) {
        if (value.isNull()) {
            return value;
        }
        return switch (takes) {
            case BOOLEAN, PRUNING, SUDO -> {
                Boolean word = Truth.ofWord(value.text());
                yield word == null ? value : new Scalar(Scalar.Type.BOOLEAN, word.toString(), value.origin());
            }
            case PORT, COUNT -> new Scalar(Scalar.Type.INTEGER, value.text(), value.origin());
            case SECONDS -> new Scalar(Scalar.Type.FLOAT, value.text(), value.origin());
            case WAIT -> typed(value, isSeconds(value.text()) ? Takes.SECONDS : Takes.BOOLEAN);
            case TEXT, TEXTS, CREDENTIAL, CONNECTOR, LOGIN, FAILURE -> value;
        };
    }

    /**
     * The typed form of a deployment. Call this only if {@link #check} finds no problems.
     *
     * @param node the node's name, which is also the host if no host is set
     */
    public static Deployment read(String node, Mapping deployment) {
        return read(node, deployment, null);
    }

    /** @param workspace has the files with a relative path that the working folder lacks */
    public static Deployment read(String node, Mapping deployment, @Nullable Path workspace) {
        DeploymentReader reader = new DeploymentReader(deployment.entries());
        String key = reader.text(DeploymentKey.SSH_KEY);
        String config = reader.text(DeploymentKey.SSH_CONFIG_FILE);
        String host = reader.text(DeploymentKey.SSH_HOST);
        return new Deployment(
                node,
                connector(deployment),
                reader.text(DeploymentKey.CONNECTOR) != null,
                host == null ? node : host,
                host != null,
                reader.port(),
                reader.text(DeploymentKey.SSH_USER),
                reader.credential(DeploymentKey.SSH_PASSWORD),
                key == null ? null : file(key, workspace),
                key == null ? reader.credential(DeploymentKey.SSH_KEY) : null,
                reader.credential(DeploymentKey.SSH_KEY_PASSWORD),
                reader.texts(DeploymentKey.SSH_KNOWN_HOSTS_FILE).stream()
                        .map(name -> file(name, workspace))
                        .toList(),
                reader.text(DeploymentKey.SSH_HOST_KEY),
                reader.flag(DeploymentKey.SSH_ACCEPT_UNKNOWN_HOSTS, false),
                reader.flag(DeploymentKey.SSH_ALLOW_AGENT, true),
                reader.flag(DeploymentKey.SSH_LOOK_FOR_KEYS, true),
                reader.flag(DeploymentKey.SSH_FORWARD_AGENT, false),
                config == null ? null : file(config, workspace),
                reader.text(DeploymentKey.SSH_PROXY_JUMP),
                reader.seconds(DeploymentKey.SSH_CONNECT_TIMEOUT, 10),
                reader.count(DeploymentKey.SSH_CONNECT_RETRIES, 0),
                reader.seconds(DeploymentKey.SSH_CONNECT_RETRY_MIN_DELAY, 1),
                reader.seconds(DeploymentKey.SSH_CONNECT_RETRY_MAX_DELAY, 30),
                reader.seconds(DeploymentKey.SSH_KEEPALIVE, 15),
                reader.sudo(),
                reader.text(DeploymentKey.SUDO_USER),
                reader.credential(DeploymentKey.SUDO_PASSWORD),
                reader.waiting(DeploymentKey.CONFIRM, 60),
                reader.waiting(DeploymentKey.WATCH, 3),
                !"keep".equals(reader.word(DeploymentKey.ON_FAILURE)),
                reader.value(DeploymentKey.BOOTSTRAP) instanceof Mapping login
                                && login.entries().size() > 0
                        ? read(node, reader.with(login), workspace)
                        : null);
    }

    private static String file(String name, @Nullable Path workspace) {
        if (workspace == null || !DiskFolder.isReal(workspace) || name.startsWith("~") || new File(name).exists()) {
            return name;
        }
        File inside = new File(workspace.toFile(), name);
        return !name.startsWith("/") && inside.exists() ? inside.getAbsolutePath() : name;
    }

    /** These settings, with those of {@code login} in their place. */
    private Mapping with(Mapping login) {
        Entries<Value> own = login.entries();
        // One user may need sudo and the other not, and a fresh host may have none.
        boolean decidesSudo = own.get(DeploymentKey.SSH_USER.key()) != null && text(DeploymentKey.SUDO_USER) == null;
        ArrayEntries.Builder<Value> merged = new ArrayEntries.Builder<>();
        for (DeploymentKey key : DeploymentKey.values()) {
            Value value = key.isLogin() ? own.get(key.key()) : null;
            if (value == null && key != DeploymentKey.BOOTSTRAP && !(key == DeploymentKey.SUDO && decidesSudo)) {
                value = entries.get(key.key());
            }
            if (value != null) {
                merged.add(key.key(), value.origin(), value);
            }
        }
        return new Mapping(merged.build(), login.origin());
    }

    private @Nullable Value value(DeploymentKey key) {
        Value value = entries.get(key.key());
        return value instanceof Scalar scalar && scalar.isNull() ? null : value;
    }

    private @Nullable String text(DeploymentKey key) {
        return value(key) instanceof Scalar scalar ? scalar.text() : null;
    }

    private @Nullable String word(DeploymentKey key) {
        String text = text(key);
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private List<String> texts(DeploymentKey key) {
        Value value = value(key);
        if (value instanceof Sequence sequence) {
            return sequence.items().stream()
                    .filter(Scalar.class::isInstance)
                    .map(item -> ((Scalar) item).text())
                    .toList();
        }
        return value instanceof Scalar scalar ? List.of(scalar.text()) : List.of();
    }

    private @Nullable Credential credential(DeploymentKey key) {
        Value value = value(key);
        if (value instanceof Secret secret) {
            return new Credential(null, secret);
        }
        return value instanceof Scalar scalar ? new Credential(scalar.text(), null) : null;
    }

    private boolean flag(DeploymentKey key, boolean otherwise) {
        String text = text(key);
        return text == null ? otherwise : Boolean.TRUE.equals(Truth.ofWord(text));
    }

    private @Nullable Integer port() {
        String text = text(DeploymentKey.SSH_PORT);
        return text == null ? null : Integer.valueOf(text);
    }

    private int count(DeploymentKey key, int otherwise) {
        String text = text(key);
        return text == null ? otherwise : Integer.parseInt(text);
    }

    private Duration seconds(DeploymentKey key, int otherwise) {
        String text = text(key);
        return text == null
                ? Duration.ofSeconds(otherwise)
                : Duration.ofMillis(new BigDecimal(text).movePointRight(3).longValue());
    }

    private Duration waiting(DeploymentKey key, int usualSeconds) {
        String text = text(key);
        Boolean word = text == null ? Boolean.TRUE : Truth.ofWord(text);
        if (word == null) {
            return seconds(key, 0);
        }
        return word ? Duration.ofSeconds(usualSeconds) : Duration.ZERO;
    }

    private Sudo sudo() {
        String word = word(DeploymentKey.SUDO);
        if (word == null || word.equals("auto")) {
            return Sudo.AUTO;
        }
        return Boolean.TRUE.equals(Truth.ofWord(word)) ? Sudo.ALWAYS : Sudo.NEVER;
    }

    /** The name under which the host remembers what this workspace applied; empty if it has none. */
    public static String workspace(Node node) {
        String name = new DeploymentReader(node.deployment().entries()).text(DeploymentKey.WORKSPACE);
        return name == null ? "" : name.strip();
    }

    /** Whether the data asks for the node's leftovers to be removed. */
    public static boolean prunes(Node node) {
        return new DeploymentReader(node.deployment().entries()).flag(DeploymentKey.PRUNE, false) || isReviewed(node);
    }

    /** Whether an apply ends the access that has left the data. Only {@code prune: no} turns that off. */
    public static boolean endsAccess(Node node) {
        return prunes(node) || new DeploymentReader(node.deployment().entries()).text(DeploymentKey.PRUNE) == null;
    }

    /** Whether an apply needs consent to remove the node's leftovers. */
    public static boolean isReviewed(Node node) {
        return REVIEWED.equals(new DeploymentReader(node.deployment().entries()).word(DeploymentKey.PRUNE));
    }

    /** Whether pruning also ends the declared access and services that the host had before suil. */
    public static boolean adoptsAccess(Node node) {
        return statedAdoption(node).orElse(true);
    }

    /** The value of {@code adopt_access}; empty if the data lacks it. */
    public static Optional<Boolean> statedAdoption(Node node) {
        return Optional.ofNullable(new DeploymentReader(node.deployment().entries()).text(DeploymentKey.ADOPT_ACCESS))
                .map(Truth::ofWord);
    }

    /** Whether a node has a host. Runs skip nodes without one, but lookups and exports see them. */
    public static boolean hasHost(Node node) {
        return connector(node.deployment()) != Connector.NONE;
    }

    private static Connector connector(Mapping deployment) {
        String word = deployment.entries().get("connector") instanceof Scalar scalar ? scalar.text() : "";
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "none" -> Connector.NONE;
            case "local" -> Connector.LOCAL;
            case "openssh" -> Connector.OPENSSH;
            default -> Connector.SSH;
        };
    }
}
