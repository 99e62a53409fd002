package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads an ssh configuration file if no {@code ssh} is installed. MINA's reader cannot be used: it splits quoted
 * values, truncates values at {@code #}, and ignores {@code Include}. This reader rejects {@code Include} and
 * {@code Match}.
 */
public final class ConfigFile {

    private static final Pattern LINE = Pattern.compile("([^\\s=#][^\\s=]*)(?:\\s*=\\s*|\\s+|$)(.*)");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*(?:\"|$)|'[^']*(?:'|$)|[^\\s\"'])+");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)(?:\"|$)|'([^']*)(?:'|$)");
    /** Keywords whose value is a shell command. The shell has its own quotes and comments. */
    private static final Set<String> COMMANDS =
            Set.of("proxycommand", "localcommand", "remotecommand", "knownhostscommand");

    private ConfigFile() {}

    /** The OpenSSH defaults. */
    static Map<String, List<String>> defaults() {
        Map<String, List<String>> options = new LinkedHashMap<>();
        options.put("identityfile", List.of("~/.ssh/id_rsa", "~/.ssh/id_ecdsa", "~/.ssh/id_ed25519"));
        options.put("userknownhostsfile", List.of("~/.ssh/known_hosts ~/.ssh/known_hosts2"));
        options.put("globalknownhostsfile", List.of("/etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2"));
        return options;
    }

    /**
     * Reads the options for the host {@code name}. If a keyword occurs more than once, its first value wins.
     *
     * @throws IOException if the file cannot be read, or contains {@code Match} or {@code Include}
     */
    static Map<String, List<String>> read(Path file, String name) throws IOException {
        Map<String, List<String>> options = new LinkedHashMap<>();
        boolean applies = true;
        int number = 0;
        for (String text : TextFiles.read(file).lines().toList()) {
            number++;
            Matcher line = LINE.matcher(text.strip());
            if (!line.matches()) {
                continue;
            }
            String written = line.group(1).toLowerCase(Locale.ROOT);
            String keyword =
                    written.equals("challengeresponseauthentication") ? "kbdinteractiveauthentication" : written;
            List<String> values = values(keyword, line.group(2));
            String problem = problem(keyword, values);
            if (problem != null) {
                throw new IOException(file + ":" + number + ": " + line.group(1) + " " + problem);
            }
            if (keyword.equals("host")) {
                applies = matches(values, name);
            } else if (applies && Set.of("identityfile", "certificatefile").contains(keyword)) {
                options.computeIfAbsent(keyword, key -> new ArrayList<>()).addAll(values);
            } else if (applies) {
                options.putIfAbsent(keyword, List.of(String.join(" ", values)));
            }
        }
        return options;
    }

    private static @Nullable String problem(String keyword, List<String> values) {
        if (values.isEmpty()) {
            return Messages.text("ConfigFile.noValue");
        }
        return switch (keyword) {
            case "match", "include" -> Messages.text("ConfigFile.needsSshClient");
            case "port" ->
                values.get(0).matches("[0-9]{1,5}") ? null : Messages.text("ConfigFile.invalidPort", values.get(0));
            case "requiredrsasize", "rsaminsize" ->
                values.get(0).matches("[0-9]{1,5}") ? null : Messages.text("ConfigFile.needsSshClient");
            default -> null;
        };
    }

    private static List<String> values(String keyword, String text) {
        return COMMANDS.contains(keyword) && !text.isEmpty() ? List.of(text) : words(text);
    }

    /**
     * Splits a value into words. Quotes keep words together. A {@code #} at the beginning of a word starts a comment.
     */
    public static List<String> words(String text) {
        List<String> values = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        while (word.find() && !word.group().startsWith("#")) {
            values.add(QUOTED.matcher(word.group()).replaceAll("$1$2"));
        }
        return values;
    }

    /** Whether one of the patterns matches the host, and no pattern with {@code !} does. */
    public static boolean matches(List<String> patterns, String host) {
        boolean found = false;
        for (String pattern : patterns) {
            boolean negated = pattern.startsWith("!");
            String literal = Pattern.quote(negated ? pattern.substring(1) : pattern);
            String regex = literal.replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q");
            if (Pattern.compile(regex, Pattern.CASE_INSENSITIVE).matcher(host).matches()) {
                if (negated) {
                    return false;
                }
                found = true;
            }
        }
        return found;
    }
}
