package dev.suil.internal.importer.host;

import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.problem.TerminalSanitizer;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.write.PathScript;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.internal.yaml.YamlWriter;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A module that is being drafted: its resources in groups, its files, its secrets, and what was left out. */
public final class ModuleDraft {

    static final String SECRETS = Messages.text("ModuleDraft.noRecipients");

    /** The maximum number of names listed per kind. Kinds that every host has use a separate limit. */
    private static final int LISTED = 20;

    private static final int USUAL_LISTED = 3;

    private static final Pattern FILE = Pattern.compile("(?m)^ *- file: \"?([^\"\\n]+)\"?$");

    /** The width of comments. */
    private static final int WIDTH = 120;

    private final String name;
    private final String host;
    private final @Nullable Recipients recipients;
    private final Map<String, List<Map<String, Object>>> groups = new LinkedHashMap<>();
    private final Map<String, Object> handlers = new LinkedHashMap<>();
    private final Map<String, Bytes> files = new TreeMap<>();
    /** The names of all secrets, by their plain text. */
    private final Map<String, String> secrets = new LinkedHashMap<>();
    /** The names of the secrets that the module contains. */
    private final Set<String> used = new HashSet<>();

    private final Map<String, List<String>> leftOut = new LinkedHashMap<>();
    private final Set<String> usual = new HashSet<>();
    private final Set<String> unencrypted = new TreeSet<>();
    private final Set<String> privateUnits = new HashSet<>();

    /**
     * @param host what the module describes, such as {@code web-01.example.com (Debian 12)}
     * @param recipients the keys to encrypt secrets to; if null, secrets are left out
     */
    ModuleDraft(String name, String host, @Nullable Recipients recipients) {
        this.name = name;
        this.host = host;
        this.recipients = recipients;
    }

    boolean hasRecipients() {
        return recipients != null;
    }

    /** Adds an item to the group with this title. Its strings must be {@link #literal}. */
    void add(String group, Map<String, Object> item) {
        groups.computeIfAbsent(group, title -> new ArrayList<>()).add(item);
    }

    /** Marks a unit that is encrypted only because its file is private, so that it is not refused for having a secret. */
    void privateUnit(String path) {
        privateUnits.add(path);
    }

    void handler(String handler, String command) {
        handlers.put(handler, Map.of("command", command));
    }

    /**
     * Adds a file to the module, and returns its name for the field {@code source} or {@code template}.
     *
     * @param isPrivate whether other users of the host cannot read it
     */
    String file(String folder, String path, Bytes content, boolean isPrivate) {
        files.put(folder + path, content);
        if (isPrivate) {
            unencrypted.add(folder + path);
        }
        return literal(path.substring(1));
    }

    void leaveOut(String kind, String what) {
        leftOut.computeIfAbsent(kind, key -> new ArrayList<>()).add(what);
    }

    /** Leaves out a file of a kind that every host has. Only a few examples are listed. */
    void leaveOutUsual(String kind, String path) {
        usual.add(kind);
        leaveOut(kind, path);
    }

    /** Registers a secret, so that no file contains it in plain text. Returns its unique name. */
    String know(String wanted, String value) {
        String known = secrets.get(value);
        if (known == null) {
            String plain = wanted.toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z0-9]+", "_")
                    .replaceAll("^_+|_+$", "");
            String start = plain.matches("[a-z].*") ? plain : "secret_" + plain;
            known = start;
            for (int number = 2; secrets.containsValue(known); number++) {
                known = start + "_" + number;
            }
            secrets.put(value, known);
        }
        return known;
    }

    /**
     * Adds a secret to the module's data, and returns the expression that refers to it.
     *
     * @return empty if no key could decrypt it
     */
    Optional<String> secret(String wanted, String value) {
        if (recipients == null) {
            return Optional.empty();
        }
        String known = know(wanted, value);
        used.add(known);
        return Optional.of("{{ secrets." + known + " }}");
    }

    /** The plain text of all secrets. */
    Collection<String> secretValues() {
        return secrets.keySet();
    }

    /** Escapes {@code text} for {@code module.yaml}, where braces could start an expression. */
    static String literal(String text) {
        return text.matches("(?s).*\\{[{%#].*") ? "{% verbatim %}" + text + "{% endverbatim %}" : text;
    }

    /** Whether {@link #literal} can write {@code text}. */
    static boolean isLiteral(String text) {
        return !text.matches("(?s).*\\{%-?\\s*endverbatim.*");
    }

    /** A short summary of the omitted names, by kind. */
    public Map<String, String> leftOut() {
        Map<String, String> words = new LinkedHashMap<>();
        leftOut.forEach((kind, all) -> {
            int most = usual.contains(kind) ? USUAL_LISTED : LISTED;
            String listed = all.stream()
                    .sorted()
                    .limit(most)
                    .map(TerminalSanitizer::inLine)
                    .collect(Collectors.joining(", "));
            words.put(kind, all.size() > most ? Messages.text("Suggest.andMore", listed, all.size() - most) : listed);
        });
        return words;
    }

    /** The files that are private on the host and plain text in the module, by their path in its folder. */
    public List<String> unencrypted() {
        return List.copyOf(unencrypted);
    }

    /** The number of resources in each group. */
    public Map<String, Integer> groups() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        groups.forEach((title, items) -> counts.put(title, items.size()));
        return counts;
    }

    /** The files of the module, by their path in its folder. */
    public Map<String, Bytes> files(SecretSyntax syntax) {
        Map<String, Bytes> all = new TreeMap<>(files);
        all.put("module.yaml", Bytes.of(module()));
        if (!used.isEmpty()) {
            all.put("data/main.yaml", Bytes.of(data(syntax)));
        }
        return all;
    }

    private String data(SecretSyntax syntax) {
        StringBuilder text = new StringBuilder(Messages.text("ModuleDraft.secretsHeader", Recipients.FILE, name))
                .append("\n")
                .append(YamlScalars.text(name))
                .append(":\n  secrets:\n");
        secrets.forEach((value, key) -> {
            if (used.contains(key)) {
                byte[] plain = value.getBytes(StandardCharsets.UTF_8);
                String encrypted = syntax.write(Age.encrypt(plain, Objects.requireNonNull(recipients)));
                text.append("    ").append(key).append(": ").append(encrypted).append('\n');
            }
        });
        return text.toString();
    }

    private String module() {
        String description = Messages.text("ModuleDraft.description", host);
        StringBuilder text = new StringBuilder(Messages.text("ModuleDraft.header") + "\n")
                .append("description: ")
                .append(YamlScalars.text(description))
                .append("\nresources:");
        groups.forEach((title, items) -> text.append("\n  # ")
                .append(title)
                .append('\n')
                .append(indented(withMeantUnits(YamlWriter.write(joined(items))))));
        if (groups.isEmpty()) {
            text.append(" []\n");
        }
        if (!handlers.isEmpty()) {
            text.append("\nhandlers:\n").append(indented(YamlWriter.write(handlers)));
        }
        if (!leftOut.isEmpty()) {
            text.append("\n" + Messages.text("ModuleDraft.leftOut") + "\n");
            leftOut().forEach((kind, what) -> text.append(comment(kind + ": " + what)));
        }
        return text.toString();
    }

    /** Formats a list item as a comment, wrapping it if it is long. */
    private static String comment(String text) {
        StringBuilder comment = new StringBuilder();
        String line = "# -";
        for (String word : text.split(" ")) {
            if (line.length() + 1 + word.length() > WIDTH) {
                comment.append(line).append('\n');
                line = "#  ";
            }
            line += " " + word;
        }
        return comment.append(line).append('\n').toString();
    }

    private static String indented(String yaml) {
        return yaml.lines().map(line -> "  " + line + "\n").collect(Collectors.joining());
    }

    private String withMeantUnits(String yaml) {
        return FILE.matcher(yaml)
                .replaceAll(item -> privateUnits.contains(item.group(1))
                        ? "$0  " + Matcher.quoteReplacement("# not a typo: " + PathScript.name(item.group(1)))
                        : "$0");
    }

    /** Groups adjacent items that notify the same handler. */
    private static List<Map<String, Object>> joined(List<Map<String, Object>> items) {
        List<Map<String, Object>> joined = new ArrayList<>();
        for (int from = 0, to; from < items.size(); from = to) {
            Object notify = items.get(from).get("notify");
            to = from + 1;
            while (notify != null
                    && to < items.size()
                    && notify.equals(items.get(to).get("notify"))) {
                to++;
            }
            if (to - from == 1) {
                joined.add(items.get(from));
                continue;
            }
            List<Map<String, Object>> inside = new ArrayList<>();
            for (Map<String, Object> item : items.subList(from, to)) {
                Map<String, Object> without = new LinkedHashMap<>(item);
                without.remove("notify");
                inside.add(without);
            }
            Map<String, Object> group = new LinkedHashMap<>();
            group.put("notify", Objects.requireNonNull(notify));
            group.put("resources", inside);
            joined.add(group);
        }
        return joined;
    }
}
