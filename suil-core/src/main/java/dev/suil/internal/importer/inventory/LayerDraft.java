package dev.suil.internal.importer.inventory;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.internal.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A data file that has not been written yet. Its values have paths such as {@code vars.http_port} or
 * {@code deployment.ssh_user}. An empty value marks an omitted one. The node then has no value there, even if a lower
 * layer sets one.
 */
final class LayerDraft {

    /** The maximum width of an inline mapping, so that the line fits in most editors. */
    private static final int WIDTH = 90;

    /** The maximum width of an inline list or mapping in {@code vars}. */
    private static final int SHORT_WIDTH = 60;

    /** An item or entry that can share a line with others. */
    private static final Pattern WORDS = Pattern.compile("(\"?[\\w./@~+-]+\"?(: (?!$))?)+");

    /** A setting that can share a line with others. */
    private static final Pattern SHORT = Pattern.compile("(ssh|sudo|connector)\\w*: [\\w./@~\"-]+");

    private final String file;
    private final String connectionFile;
    private final SecretSyntax syntax;
    private final List<String> head = new ArrayList<>();
    private final Map<KeyPath, Optional<Written>> values = new LinkedHashMap<>();
    private final Map<KeyPath, Tag> tags = new HashMap<>();

    LayerDraft(String file, SecretSyntax syntax) {
        this(file, file, syntax);
    }

    /** @param connectionFile the file that contains {@code deployment} */
    LayerDraft(String file, String connectionFile, SecretSyntax syntax) {
        this.syntax = syntax;
        this.file = file;
        this.connectionFile = connectionFile;
    }

    /** The file's path in the workspace. */
    String file() {
        return file;
    }

    /** The path of the file that has the value at {@code path}. */
    String file(KeyPath path) {
        return path.segments().get(0).equals(VariableData.DEPLOYMENT) ? connectionFile : file;
    }

    /** Lines before the values. */
    List<String> head() {
        return head;
    }

    Map<KeyPath, Optional<Written>> values() {
        return values;
    }

    /**
     * Adds the tags that this layer needs so that its values replace those in lower layers, as they do in Ansible.
     *
     * @param below the values that one node has so far; this layer's values are added to it
     */
    void tag(Map<KeyPath, Written> below) {
        values.forEach((path, value) -> {
            @Nullable Written lower = below.get(path);
            if (value.isEmpty()) {
                if (lower != null) {
                    tags.put(path, Tag.DELETE);
                }
                below.remove(path);
            } else {
                if (lower != null && !replaces(value.get(), lower)) {
                    tags.put(path, Tag.REPLACE);
                }
                below.put(path, value.get());
            }
        });
    }

    /** Whether merging {@code above} over {@code below} gives {@code above}. */
    private static boolean replaces(Written above, Written below) {
        Entries<? extends Written> entries = Contents.entries(below);
        Entries<? extends Written> higher = Contents.entries(above);
        if (entries != null) {
            if (higher == null) {
                return false;
            }
            for (int i = 0; i < entries.size(); i++) {
                @Nullable Written own = higher.get(entries.key(i));
                if (own == null || !replaces(own, entries.value(i))) {
                    return false;
                }
            }
            return true;
        } else if (Contents.isList(below)) {
            return Contents.isList(above) && Contents.items(below).isEmpty();
        }
        boolean nothing = below instanceof Scalar scalar && scalar.isNull();
        return nothing || (higher == null && !Contents.isList(above));
    }

    /** Whether this layer has a value under {@code key}, such as {@code vars}. */
    boolean has(String key) {
        return values.entrySet().stream()
                .anyMatch(entry -> entry.getKey().segments().get(0).equals(key)
                        && entry.getValue().isPresent());
    }

    /** Renders the whole file. */
    String text() {
        return head.stream().map(line -> line + "\n").collect(Collectors.joining())
                + text(Stream.concat(
                                Stream.of(VariableData.DEPLOYMENT, VariableData.MODULE),
                                values.keySet().stream()
                                        .map(path -> path.segments().get(0)))
                        .distinct()
                        .toArray(String[]::new));
    }

    /** Renders the values under {@code keys}, with a comment that lists the missing secrets. */
    String text(String... keys) {
        String missing = values.entrySet().stream()
                .filter(entry -> entry.getValue().isEmpty() && VariableData.isSecret(entry.getKey()))
                .map(entry -> entry.getKey().toString())
                .filter(path -> Stream.of(keys).anyMatch(key -> path.startsWith(key + ".")))
                .collect(Collectors.joining(", "));
        return (missing.isEmpty() ? "" : Messages.text("LayerDraft.missingSecrets", missing) + "\n")
                + Stream.of(keys).map(this::section).collect(Collectors.joining());
    }

    private String section(String key) {
        List<String> entries = new ArrayList<>();
        values.forEach((path, value) -> {
            Optional<Tag> tag = Optional.ofNullable(tags.get(path));
            if (path.segments().get(0).equals(key) && (value.isPresent() || tag.isPresent())) {
                entries.add(entry(path.segments().get(1), value, tag));
            }
        });
        String line = entries.stream()
                .map(String::strip)
                .collect(Collectors.joining(", ", YamlScalars.text(key) + ": {", "}\n"));
        // Lines are added to the deployment of all nodes.
        boolean fits = !(key.equals(VariableData.DEPLOYMENT) && connectionFile.equals(CommonFile.FILE))
                && line.length() <= WIDTH
                && entries.stream().map(String::strip).allMatch(SHORT.asMatchPredicate());
        return entries.isEmpty() ? "" : fits ? line : YamlScalars.text(key) + ":\n" + String.join("", entries);
    }

    /** An entry below a top-level key, as a block. */
    static String block(String name, Written value, SecretSyntax syntax) {
        LayerDraft layer = new LayerDraft("", syntax);
        return value instanceof Tagged tagged
                ? layer.entry(name, Optional.of(tagged.value()), Optional.of(tagged.tag()))
                : layer.entry(name, Optional.of(value), Optional.empty());
    }

    /** A value on one line. */
    static String flow(Written value, SecretSyntax syntax) {
        Entries<? extends Written> entries = Contents.entries(value);
        if (value instanceof Tagged tagged) {
            return tagged.tag() + (" " + flow(tagged.value(), syntax)).replaceFirst("^ !REF", "+REF");
        } else if (entries != null) {
            return IntStream.range(0, entries.size())
                    .mapToObj(i -> flow(Scalar.text(entries.key(i), value.origin()), syntax) + ": "
                            + flow(entries.value(i), syntax))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (Contents.isList(value)) {
            return Contents.items(value).stream()
                    .map(item -> flow(item, syntax))
                    .collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof Secret secret
                && SecretValue.parts(secret).get(0) instanceof SecretValue.Ciphertext ciphertext) {
            return syntax.write(ciphertext.bytes());
        }
        return value instanceof Scalar text
                        && text.type() == Scalar.Type.TEXT
                        && !WORDS.matcher(text.text().replace(' ', '#')).matches()
                ? YamlScalars.flow("", text.text())
                : YamlWriter.fragment(value);
    }

    private String entry(String name, Optional<Written> value, Optional<Tag> tag) {
        String start = "  " + YamlScalars.text(name) + ":";
        if (value.isEmpty()) {
            return start + " " + Tag.DELETE + "\n";
        }
        String entry = YamlWriter.entry(name, plain(value.get(), true), 2);
        if (tag.isEmpty()) {
            return entry;
        }
        String rest = entry.substring(start.length());
        // In valid YAML, a value has only one tag.
        return start + " " + tag.get() + (value.get() instanceof Reference ? rest.replaceFirst("^ !", "+") : rest);
    }

    /**
     * Converts a value for {@link YamlWriter}, which would otherwise write only a secret's digest.
     *
     * @param inline whether a short list or mapping may be on one line
     */
    private Object plain(Written value, boolean inline) {
        Optional<String> line = inline ? line(value) : Optional.empty();
        Entries<? extends Written> mapping = Contents.entries(value);
        if (line.isPresent()) {
            return new YamlWriter.AsWritten(line.get());
        } else if (mapping != null) {
            Map<String, Object> entries = new LinkedHashMap<>();
            for (int i = 0; i < mapping.size(); i++) {
                entries.put(mapping.key(i), plain(mapping.value(i), true));
            }
            return entries;
        } else if (Contents.isList(value)) {
            List<? extends Written> items = Contents.items(value);
            // Use the same style for all items in a list.
            boolean all = items.stream().allMatch(item -> line(item).isPresent());
            return items.stream().map(item -> plain(item, all)).toList();
        } else if (value instanceof Secret secret
                && SecretValue.parts(secret).get(0) instanceof SecretValue.Ciphertext ciphertext) {
            return new YamlWriter.AsWritten(syntax.write(ciphertext.bytes()));
        }
        return value;
    }

    /** Renders a short list or mapping of simple values on one line. */
    private static Optional<String> line(Written value) {
        List<String> parts = new ArrayList<>();
        if (value instanceof Sequence list) {
            list.items().forEach(item -> parts.add(word(item)));
        } else if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                String key = mapping.entries().key(i);
                parts.add(word(Scalar.text(key, value.origin())) + ": "
                        + word(mapping.entries().value(i)));
            }
        }
        String all = String.join(", ", parts);
        return parts.isEmpty() || all.length() > SHORT_WIDTH || !parts.stream().allMatch(WORDS.asMatchPredicate())
                ? Optional.empty()
                : Optional.of(value instanceof Sequence ? "[" + all + "]" : "{" + all + "}");
    }

    /** A scalar as YAML; empty for other values. */
    private static String word(Value value) {
        return value instanceof Scalar scalar ? YamlWriter.fragment(scalar) : "";
    }
}
