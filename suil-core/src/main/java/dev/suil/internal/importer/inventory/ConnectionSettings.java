package dev.suil.internal.importer.inventory;

import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.workspace.DeploymentKey;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code deployment} keys that correspond to an Ansible connection variable.
 *
 * @param complete whether the keys cover everything that the variable does
 */
record ConnectionSettings(Map<DeploymentKey, Value> keys, boolean complete) {

    /** Variables that suil does not need: it needs no Python, and keeps one connection open. */
    private static final Pattern NEEDLESS = Pattern.compile(
            "ansible_(\\w+_interpreter|(ssh_)?pipelining|ssh_(control_path|control_path_dir|executable|transfer_method)"
                    + "|s(cp|ftp)_.*|shell_(type|executable)|remote_tmp|group_priority)");

    /** The other variables of Ansible's connection and become plugins. Users' variables have the same prefix. */
    private static final Pattern OTHER = Pattern.compile("ansible_(connection|host_key_checking|network_os|su|sudo"
            + "|ssh_(args|common_args|extra_args|host_key_checking|use_tty|pkcs11_provider|private_key(_passphrase)?)"
            + "|(become|sudo|su|doas|runas|pbrun)_(method|exe|flags|user|pass|password)"
            + "|(winrm|psrp|paramiko|libssh|httpapi|netconf|network_cli|aws_ssm)_\\w+"
            + "|(docker|podman|kubectl)_(host|user|extra_args|pod|container|namespace|context))");

    private static final Map<String, Set<String>> USUAL = Map.of(
            "ansible_connection", Set.of("ssh", "smart", "paramiko", "paramiko_ssh"),
            "ansible_become_method", Set.of("sudo", "doas", "ansible.builtin.sudo", "community.general.doas"));

    private static final Set<String> NEEDLESS_OPTIONS = Set.of(
            "controlmaster",
            "controlpersist",
            "controlpath",
            "compression",
            "loglevel",
            "serveralivecountmax",
            "batchmode",
            "preferredauthentications");

    private static final Map<String, DeploymentKey> OPTIONS = Map.of(
            "proxyjump", DeploymentKey.SSH_PROXY_JUMP,
            "configfile", DeploymentKey.SSH_CONFIG_FILE,
            "identityfile", DeploymentKey.SSH_KEY,
            "port", DeploymentKey.SSH_PORT,
            "user", DeploymentKey.SSH_USER,
            "connecttimeout", DeploymentKey.SSH_CONNECT_TIMEOUT,
            "serveraliveinterval", DeploymentKey.SSH_KEEPALIVE);

    private static final Map<String, String> LETTERS =
            Map.of("-J", "proxyjump", "-F", "configfile", "-i", "identityfile", "-p", "port", "-l", "user");

    private static final Pattern CREDENTIAL = Pattern.compile("pass|secret|token|_key$|_key_id$");

    private static final Pattern JUMP = Pattern.compile("ssh (?:-p ([0-9]+) )?([\\w.@-]+) ");

    /** Whether {@code name} is a variable with which Ansible connects. */
    static boolean isSetting(String name) {
        return name.startsWith("ansible_")
                && (DeploymentKey.ofAnsible(name).isPresent()
                        || NEEDLESS.matcher(name).matches()
                        || OTHER.matcher(name).matches());
    }

    /** The settings for a {@linkplain #isSetting connection variable}. */
    static ConnectionSettings of(String name, Value value) {
        DeploymentKey same = DeploymentKey.ofAnsible(name).orElse(null);
        String text = value.toString();
        if (same != null) {
            return new ConnectionSettings(Map.of(same, value), true);
        } else if (NEEDLESS.matcher(name).matches()
                || USUAL.getOrDefault(name, Set.of()).contains(text)) {
            return new ConnectionSettings(Map.of(), true);
        } else if (name.equals("ansible_connection") && text.equals("local")) {
            return new ConnectionSettings(Map.of(DeploymentKey.CONNECTOR, value), true);
        } else if (name.matches("ansible_(ssh_)?host_key_checking")) {
            return new ConnectionSettings(
                    Truth.of(value) ? Map.of() : Map.of(DeploymentKey.SSH_ACCEPT_UNKNOWN_HOSTS, yes(value.origin())),
                    true);
        } else if (name.matches("ansible_ssh_(common_|extra_)?args")) {
            return ofArguments(text, value.origin());
        }
        return new ConnectionSettings(Map.of(), false);
    }

    /** Whether suil works without the variable. */
    boolean isNeedless() {
        return complete && keys.isEmpty();
    }

    /** Whether Ansible needs the variable itself to run on suil's inventory. A password is never kept in plain text. */
    boolean isOnlyAnsibles(String name) {
        return (keys.isEmpty() || !complete) && !CREDENTIAL.matcher(name).find();
    }

    /** Converts {@code ssh} arguments to settings. */
    private static ConnectionSettings ofArguments(String text, Origin place) {
        Map<DeploymentKey, Value> keys = new TreeMap<>();
        boolean complete = true;
        Iterator<String> words =
                ShellWords.split(text).stream().map(ShellWords.Word::text).iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (word.equals("-A")) {
                keys.put(DeploymentKey.SSH_FORWARD_AGENT, yes(place));
            } else if (word.startsWith("-o")) {
                String option = word.length() > 2 ? word.substring(2) : words.hasNext() ? words.next() : "";
                String[] parts = option.split("\\s*[=\\s]\\s*", 2);
                complete &= add(parts[0], parts.length < 2 ? "" : parts[1], place, keys);
            } else if (LETTERS.containsKey(word) && words.hasNext()) {
                complete &= add(LETTERS.get(word), words.next(), place, keys);
            } else {
                complete &= List.of("-C", "-q", "-T").contains(word);
            }
        }
        return new ConnectionSettings(keys, complete);
    }

    /** Adds an {@code ssh} option. Returns false if there is no setting for it. */
    private static boolean add(String name, String value, Origin place, Map<DeploymentKey, Value> keys) {
        String option = name.toLowerCase(Locale.ROOT);
        DeploymentKey same = OPTIONS.get(option);
        if (same != null) {
            keys.put(same, PythonLiteral.read(value, place));
            return true;
        }
        switch (option) {
            case "forwardagent" -> {
                if (value.equals("yes")) {
                    keys.put(DeploymentKey.SSH_FORWARD_AGENT, yes(place));
                }
                return true;
            }
            case "stricthostkeychecking" -> {
                if (Set.of("no", "off", "accept-new").contains(value)) {
                    keys.put(DeploymentKey.SSH_ACCEPT_UNKNOWN_HOSTS, yes(place));
                }
                return true;
            }
            case "userknownhostsfile" -> {
                // Without a known hosts file, ssh would accept changed keys too, which suil never does.
                if (!value.equals("/dev/null")) {
                    keys.put(DeploymentKey.SSH_KNOWN_HOSTS_FILE, Scalar.text(value, place));
                }
                return !value.contains(" ");
            }
            case "proxycommand" -> {
                Optional<String> jump = jump(value);
                jump.ifPresent(host -> keys.put(DeploymentKey.SSH_PROXY_JUMP, Scalar.text(host, place)));
                return jump.isPresent();
            }
            default -> {
                return NEEDLESS_OPTIONS.contains(option);
            }
        }
    }

    /** The host that a command such as {@code ssh -W %h:%p jump} connects through; empty for any other command. */
    private static Optional<String> jump(String command) {
        String rest = (command + " ").replaceAll("\\s+", " ");
        String forwards = rest.replaceFirst(" -W \\[?%h]?:%p ", " ").replace(" -q ", " ");
        Matcher jump = JUMP.matcher(forwards);
        return forwards.length() < rest.length() && rest.contains(" -W ") && jump.matches()
                ? Optional.of(jump.group(2) + (jump.group(1) == null ? "" : ":" + jump.group(1)))
                : Optional.empty();
    }

    private static Scalar yes(Origin place) {
        return new Scalar(Scalar.Type.BOOLEAN, "true", place);
    }
}
