package dev.suil.internal.importer.playbook;

import dev.suil.data.Entries;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlScalars;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the defaults of a module with the comments of the role, and as the role has written them if suil reads that alike. */
final class DefaultsFile {

    private static final String INDENT = "  ";

    private final ProjectFiles files;
    private final DraftYaml yaml;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> written = new HashSet<>();

    DefaultsFile(PlaybookDraft draft) {
        this.files = draft.files;
        this.yaml = new DraftYaml(draft.syntax);
    }

    /** Adds a file of the role. A default that is not {@code stored} stays as a comment. */
    void add(Path file, Map<String, Assignment> stored) {
        Entries<Value> entries = files.variables(file);
        boolean readable = !files.isEncrypted(file)
                && IntStream.range(0, entries.size())
                        .allMatch(i -> entries.keyOrigin(i).column() == 1);
        List<String> source =
                readable ? TextFiles.withoutMark(files.text(file)).lines().toList() : List.of();
        List<Integer> keys = IntStream.range(0, entries.size())
                .boxed()
                .sorted(Comparator.comparingInt(i -> entries.keyOrigin(i).line()))
                .toList();
        int done = 0;
        for (int i : keys) {
            int start =
                    Math.max(done, Math.min(source.size(), entries.keyOrigin(i).line() - 1));
            int end = end(source, start);
            comments(source.subList(done, start));
            Assignment one = stored.get(entries.key(i));
            if (one != null && one.place().equals(entries.value(i).origin()) && written.add(one.name())) {
                entry(one, source.subList(start, end));
            } else {
                source.subList(start, end).forEach(line -> lines.add(DraftYaml.comment(INDENT, line)));
            }
            done = end;
        }
        comments(source.subList(done, source.size()));
    }

    /** The line after the entry that starts at {@code start}. */
    private static int end(List<String> source, int start) {
        int end = Math.min(start + 1, source.size());
        for (int at = end; at < source.size() && source.get(at).matches("(?s)|[\\s#\\]}].*|-(\\s.*)?"); at++) {
            end = source.get(at).matches("(?s)\\s*|#.*") ? end : at + 1;
        }
        return end;
    }

    private void comments(List<String> source) {
        for (String line : source) {
            if (line.strip().startsWith("#")) {
                lines.add(INDENT + DraftYaml.printable(line.strip()));
            } else if (line.isBlank()
                    && !lines.isEmpty()
                    && !lines.get(lines.size() - 1).isEmpty()) {
                lines.add("");
            }
        }
    }

    private void entry(Assignment one, List<String> source) {
        List<String> plain = yaml.lines(INDENT + YamlScalars.text(one.name()) + ":", one.value());
        List<String> same =
                source.stream().map(line -> line.isEmpty() ? "" : INDENT + line).toList();
        if (!same.isEmpty()
                && !same.get(0).matches("(?s).*[|>]\\d?\\+.*")
                && read(same).isPresent()
                && read(same).equals(read(plain))) {
            lines.addAll(same);
            return;
        }
        for (String line : source) {
            Matcher comment =
                    Pattern.compile("(?:^|\\s)(#.*)").matcher(line.replaceAll(Expressions.STRING + "|(\\s#.*)", "$1"));
            if (comment.find()
                    && Plain.strings(one.value())
                            .noneMatch(text -> text.contains(comment.group(1).strip()))) {
                comments(List.of(comment.group(1)));
            }
        }
        lines.addAll(plain);
    }

    private static Optional<Written> read(List<String> entry) {
        ReadFile read =
                YamlReader.readLayer(("a:\n" + String.join("\n", entry) + "\n").getBytes(StandardCharsets.UTF_8), "");
        return Optional.ofNullable(read.root()).filter(root -> read.problems().isEmpty() && root instanceof Value);
    }

    /** Adds a default that another role has. */
    void add(String name, Object value, String comment) {
        if (written.add(name)) {
            lines.addAll(lines.isEmpty() ? List.of() : List.of(""));
            lines.add(DraftYaml.comment(INDENT, comment));
            lines.addAll(yaml.lines(INDENT + YamlScalars.text(name) + ":", value));
        }
    }

    String text(String module) {
        return Messages.text("DefaultsFile.header") + "\n" + YamlScalars.text(module)
                + (lines.isEmpty() ? ": {}\n" : ":\n")
                + lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
