package dev.suil.internal.importer.playbook;

import dev.suil.data.Secret;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.yaml.YamlScalars;
import dev.suil.internal.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes {@link Plain} values in the style of the manual: on one line if they fit, and otherwise as a block. */
record DraftYaml(SecretSyntax syntax) {

    private static final int WIDTH = 120;

    /** @param start the indented key with its colon, or the dash of a list item */
    List<String> lines(String start, Object value) {
        int indent = start.replaceFirst("[^ -].*", "").length() + (start.endsWith("-") ? 1 : 2);
        boolean nested = value instanceof Map || value instanceof List;
        String line = start + " " + (nested ? flow(value) : scalar(value, indent));
        boolean single = start.endsWith("-") && Plain.map(value).size() == 1;
        if (!nested
                || Plain.leaves(value).findAny().isEmpty()
                || (line.length() <= WIDTH
                        && !single
                        && Plain.strings(value).noneMatch(text -> text.strip().contains("\n")))) {
            return List.of(line.split("\n", -1));
        }
        List<String> lines = new ArrayList<>(start.endsWith("-") && value instanceof Map ? List.of() : List.of(start));
        if (value instanceof List<?> items) {
            items.forEach(item -> lines.addAll(lines(" ".repeat(indent) + "-", item)));
        }
        Plain.map(value)
                .forEach((key, one) -> lines.addAll(lines(
                        (lines.isEmpty() ? start + " " : " ".repeat(indent)) + YamlScalars.text(key) + ":", one)));
        return lines;
    }

    String flow(Object value) {
        if (value instanceof Map) {
            return Plain.map(value).entrySet().stream()
                    .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof List<?> items) {
            return items.stream().map(this::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String text && text.matches("(?s).*[,:?\\[\\]{}\n].*")
                ? quoted(text)
                : scalar(value, 0);
    }

    private String scalar(Object value, int indent) {
        if (value instanceof Secret secret
                && SecretValue.parts(secret).get(0) instanceof SecretValue.Ciphertext ciphertext) {
            return syntax.write(ciphertext.bytes());
        } else if (value instanceof String text) {
            String written = YamlScalars.of(text, indent);
            // A block that keeps its last empty lines would also take the one after the item.
            return written.startsWith("\"") || written.startsWith("|+") || text.contains("!ENC")
                    ? quoted(text)
                    : written;
        }
        return YamlWriter.fragment(value);
    }

    private static String quoted(String text) {
        boolean single =
                text.matches("[ -&(-~]*") && (text.contains("\\") || text.contains("\"")) && !text.contains("!ENC");
        return single ? "'" + text + "'" : YamlScalars.flow("", text);
    }

    /** Any text as a comment on one line. */
    static String comment(String indent, String text) {
        return (indent + "# " + printable(text)).stripTrailing();
    }

    static String printable(String text) {
        return text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
    }
}
