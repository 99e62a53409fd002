package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.workspace.Deployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The options for one host from {@code ~/.ssh/config}, or their defaults.
 *
 * @param host the address or name to connect to
 * @param identityFiles private keys to try, in order; they may not exist
 * @param certificateFiles certificates for those keys, in addition to the {@code -cert.pub} files next to the keys
 * @param identitiesOnly whether the agent's other keys are ignored
 * @param agent the agent's socket; null for none
 * @param knownHosts the host key files, the user's first; new keys are added to the first file
 * @param hashKnownHosts whether the names of new hosts are hashed
 * @param hostKeyAlias the name to look for in {@code known_hosts} instead of the host's name; null for none
 * @param proxyJump jump hosts, separated by commas; null for none
 * @param proxyCommand a shell command whose input and output are the connection; null for none
 * @param options maps lower-case keywords to their values, in order
 * @param fromClient whether {@code ssh} has read the configuration; false if it is not installed
 */
public record SshConfig(
        String host,
        int port,
        String user,
        List<Path> identityFiles,
        List<Path> certificateFiles,
        boolean identitiesOnly,
        @Nullable Path agent,
        List<Path> knownHosts,
        boolean hashKnownHosts,
        @Nullable String hostKeyAlias,
        @Nullable String proxyJump,
        @Nullable String proxyCommand,
        boolean forwardAgent,
        Map<String, List<String>> options,
        Tokens tokens,
        boolean fromClient) {

    public SshConfig {
        options = Map.copyOf(options);
        identityFiles = List.copyOf(identityFiles);
        certificateFiles = List.copyOf(certificateFiles);
        knownHosts = List.copyOf(knownHosts);
    }

    /**
     * Creates a configuration from the options that {@code ssh -G} prints.
     *
     * @param options maps lower-case keywords to their values, in order
     * @param environment used for {@code SSH_AUTH_SOCK} and <code>${NAME}</code> in paths
     */
    static SshConfig of(
            String name, Map<String, List<String>> options, Map<String, String> environment, boolean fromClient) {
        Options is = new Options(options);
        String host = strip(is.text("hostname") == null ? name : is.text("hostname"));
        String port = is.text("port");
        String user = is.text("user") == null ? System.getProperty("user.name") : is.text("user");
        Tokens tokens = new Tokens(name, host, port == null ? "22" : port, user, environment);
        List<Path> known = new ArrayList<>();
        for (String files : List.of("userknownhostsfile", "globalknownhostsfile")) {
            String text = is.text(files);
            if (text != null) {
                split(text).forEach(file -> known.add(tokens.path(file)));
            }
        }
        String alias = is.text("hostkeyalias");
        String command = is.text("proxycommand");
        return new SshConfig(
                host,
                port == null ? 22 : Integer.parseInt(port),
                user,
                is.paths("identityfile", tokens),
                is.paths("certificatefile", tokens),
                is.yes("identitiesonly"),
                agent(is, tokens, environment),
                known,
                is.yes("hashknownhosts"),
                alias == null ? null : tokens.expand(alias).toLowerCase(Locale.ROOT),
                is.text("proxyjump"),
                command == null ? null : tokens.fill(command),
                is.yes("forwardagent"),
                options,
                tokens,
                fromClient);
    }

    /** A path from a node's data, which may start with {@code ~/}. */
    public static Path path(String text) {
        return text.startsWith("~/") ? Path.of(Tokens.home(), text.substring(2)) : Path.of(text);
    }

    /** The {@code known_hosts} files for a node with these settings. A new key is added to the first one. */
    public List<Path> knownHosts(Deployment deployment) {
        List<Path> files = new ArrayList<>();
        for (String file : deployment.knownHostsFiles()) {
            files.add(path(file));
        }
        for (Path file : knownHosts) {
            // files set in the node's data replace the user's files, but not the system-wide ones
            if (deployment.knownHostsFiles().isEmpty() || !file.startsWith(Tokens.home())) {
                files.add(file);
            }
        }
        return files;
    }

    /** The files of {@code RevokedHostKeys}. */
    public List<Path> revokedHostKeys() {
        String files = text("revokedhostkeys");
        return files == null
                ? List.of()
                : split(files).stream().map(file -> path(tokens.expand(file))).toList();
    }

    public List<String> values(String keyword) {
        return options.getOrDefault(keyword, List.of());
    }

    /** The first value; null if there is none or if it is {@code none}. */
    public @Nullable String text(String keyword) {
        return new Options(options).text(keyword);
    }

    /** Whether the option is set to {@code yes}. */
    public boolean isOn(String keyword) {
        return new Options(options).yes(keyword);
    }

    /** Whether the option is set to {@code no}. */
    public boolean isOff(String keyword) {
        String text = text(keyword);
        return "no".equalsIgnoreCase(text) || "false".equalsIgnoreCase(text);
    }

    /**
     * Whether an option that lists algorithms or methods allows one that ssh uses by default. {@code ssh -G} prints the
     * resulting list. A file can have patterns, and can start the list with {@code +}, {@code ^} or {@code -}.
     */
    public boolean allows(String keyword, String name) {
        String list = text(keyword);
        if (list == null || list.startsWith("+") || list.startsWith("^")) {
            return true;
        }
        boolean removes = list.startsWith("-");
        List<String> names = List.of(list.substring(removes ? 1 : 0).split(",", -1));
        return removes != (fromClient ? names.contains(name) : ConfigFile.matches(names, name));
    }

    /** The smallest size of an RSA key, in bits. Red Hat's ssh had its own name for the option. */
    public int requiredRsaSize() {
        String size = text(options.containsKey("rsaminsize") ? "rsaminsize" : "requiredrsasize");
        return size == null ? 0 : Integer.parseInt(size);
    }

    /** Removes the brackets that users write around an IPv6 address. */
    private static String strip(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    private static @Nullable Path agent(Options is, Tokens tokens, Map<String, String> environment) {
        if (is.values().getOrDefault("identityagent", List.of()).contains("none")) {
            return null;
        }
        String agent = is.text("identityagent");
        if (agent == null || agent.equals("SSH_AUTH_SOCK")) {
            String socket = environment.get("SSH_AUTH_SOCK");
            return socket == null || socket.isEmpty() ? null : Path.of(socket);
        }
        if (agent.startsWith("$") && !agent.startsWith("${")) {
            String socket = environment.get(agent.substring(1));
            return socket == null ? null : Path.of(socket);
        }
        return tokens.path(agent);
    }

    /**
     * Splits a line of paths. {@code ssh -G} prints no quotes, so a word that does not begin like a path belongs to the
     * path before it.
     */
    private static List<String> split(String paths) {
        return Stream.of(paths.split(" (?=[/~%$])"))
                .filter(file -> !file.isBlank() && !file.equals("none"))
                .toList();
    }

    private record Options(Map<String, List<String>> values) {
        /** The first value; null if there is none or if it is {@code none}. */
        @Nullable
        String text(String keyword) {
            List<String> all = values.getOrDefault(keyword, List.of());
            if (all.isEmpty()) {
                return null;
            }
            return all.get(0).equals("none") ? null : all.get(0);
        }

        /** All values except {@code none}. */
        List<Path> paths(String keyword, Tokens tokens) {
            return values.getOrDefault(keyword, List.of()).stream()
                    .filter(file -> !file.equals("none"))
                    .map(tokens::path)
                    .distinct()
                    .toList();
        }

        boolean yes(String keyword) {
            String text = text(keyword);
            return "yes".equalsIgnoreCase(text) || "true".equalsIgnoreCase(text);
        }
    }

    /** Replaces the tokens and variables in a value. MINA supports fewer tokens and rejects the others. */
    public record Tokens(String name, String host, String port, String user, Map<String, String> environment) {

        private static final Pattern TOKEN = Pattern.compile("%(.)");
        private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");

        Path path(String text) {
            String expanded = expand(text);
            Path home = Path.of(home());
            return expanded.equals("~")
                    ? home
                    : home.resolve(expanded.startsWith("~/") ? expanded.substring(2) : expanded);
        }

        /** Replaces tokens and environment variables. */
        String expand(String text) {
            return expand(text, Map.of());
        }

        /** @param more the values of further tokens, by their letter */
        public String expand(String text, Map<String, String> more) {
            return VARIABLE.matcher(fill(text, more))
                    .replaceAll(found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), "")));
        }

        /** Replaces tokens only: the shell replaces the variables. */
        String fill(String text) {
            return fill(text, Map.of());
        }

        private String fill(String text, Map<String, String> more) {
            return TOKEN.matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            switch (found.group(1)) {
                                case "%" -> "%";
                                case "d" -> home();
                                case "h" -> host;
                                case "n" -> name;
                                case "p" -> port;
                                case "r" -> user;
                                case "u" -> System.getProperty("user.name");
                                default -> more.getOrDefault(found.group(1), found.group());
                            }));
        }

        /** Leaves out the environment, which can hold secrets. */
        @Override
        public String toString() {
            return name;
        }

        private static String home() {
            return System.getProperty("user.home");
        }
    }

    /** Such as {@code 192.0.2.1:22} or {@code [2001:db8::1]:22}. */
    String hostAndPort() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
