package dev.suil.internal.importer.host;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Names;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The output of {@code changes.sh} on a host: rows of fields, grouped by their first word. The host is not trusted.
 * Only the number of fields and the paths in {@link #entries} are validated.
 */
final class HostReport {

    private static final Map<String, Integer> FIELDS = Map.ofEntries(
            Map.entry("os", 1),
            Map.entry("uid", 1),
            Map.entry("package", 5),
            Map.entry("manual", 1),
            Map.entry("held", 1),
            Map.entry("local", 1),
            Map.entry("unpacked", 2),
            Map.entry("run", 3),
            Map.entry("changed", 1),
            Map.entry("unit", 2),
            Map.entry("entry", 9),
            Map.entry("named", 1),
            Map.entry("original", 1),
            Map.entry("user", 1),
            Map.entry("group", 1),
            Map.entry("password", 2),
            Map.entry("packaged", 1),
            Map.entry("joined", 2),
            Map.entry("enabled", 1),
            Map.entry("active", 1),
            Map.entry("sysctl", 2),
            Map.entry("mounted", 1),
            Map.entry("alternative", 2),
            Map.entry("name", 1),
            Map.entry("home", 1),
            Map.entry("content", 2),
            Map.entry("data", 1));

    private final Map<String, List<List<String>>> rows = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> oddNames = new ArrayList<>();
    private final Map<String, Bytes> contents = new HashMap<>();

    /**
     * A file, link or folder.
     *
     * @param type {@code f}, {@code l}, {@code d}, or {@code -} for a configuration file that was deleted
     * @param mode octal digits
     * @param time when its content was last changed, in seconds since 1970
     * @param target the link target; empty for other types
     * @param packages the packages to which it or its nearest parent folder belongs
     */
    record Entry(
            String path,
            char type,
            String mode,
            String owner,
            String group,
            double time,
            String target,
            List<String> packages) {

        /** The last part of its path. */
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** @throws FactException if {@code output} is not valid output from the script */
    HostReport(byte[] output) {
        String text = new String(output, StandardCharsets.UTF_8);
        int number = 0;
        boolean ended = false;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            number++;
            if (ended || line.isEmpty()) {
                throw wrong(number);
            }
            ended = line.equals("end");
            if (!ended) {
                try {
                    add(line);
                } catch (IllegalArgumentException e) {
                    throw wrong(number);
                }
            }
        }
        if (!ended) {
            throw new FactException(Messages.text("HostReport.truncated", number));
        }
    }

    private static FactException wrong(int number) {
        return new FactException(Messages.text("HostReport.unexpectedLine", number));
    }

    private void add(String line) {
        int tab = line.indexOf('\t');
        String word = line.substring(0, Math.max(0, tab));
        int count = FIELDS.getOrDefault(word, 0);
        List<String> fields = new ArrayList<>(List.of(line.substring(tab + 1).split("\t", Math.max(1, count))));
        // Fields that may be empty start with =.
        fields.replaceAll(field -> field.startsWith("=") ? field.substring(1) : field);
        if (count == 0 || fields.size() != count) {
            throw new IllegalArgumentException("bad fields");
        } else if (word.equals("content")) {
            contents.put(fields.get(0), Bytes.of(Base64.getDecoder().decode(fields.get(1))));
        } else if (word.equals("entry")) {
            addEntry(fields);
        } else {
            rows.computeIfAbsent(word, key -> new ArrayList<>()).add(List.copyOf(fields));
        }
    }

    private void addEntry(List<String> fields) {
        String path = fields.get(0);
        // A .git folder could make git run programs once it is in the workspace.
        boolean usable = path.matches("/[^\\p{Cntrl}]+")
                && Names.isFilePath(path.substring(1))
                && !path.matches("(?i).*/[.]git(/.*)?");
        if (!usable) {
            oddNames.add(path);
            return;
        } else if (!fields.get(1).matches("[fld-]") || !fields.get(2).matches("[0-7]{1,4}")) {
            throw new IllegalArgumentException("bad entry");
        }
        entries.add(new Entry(
                path,
                fields.get(1).charAt(0),
                fields.get(2),
                fields.get(3),
                fields.get(4),
                number(fields.get(5)),
                fields.get(7),
                words(fields.get(8))));
    }

    /** A time in seconds; 0 if the host sent something else. */
    static double number(String text) {
        return text.matches("[0-9]{1,12}([.][0-9]{1,12})?") ? Double.parseDouble(text) : 0;
    }

    static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split(" +"));
    }

    /** The rows that start with {@code word}, with that word removed. */
    List<List<String>> rows(String word) {
        return rows.getOrDefault(word, List.of());
    }

    /** The first fields of the rows that start with {@code word}. */
    Set<String> column(String word) {
        Set<String> column = new LinkedHashSet<>();
        rows(word).forEach(row -> column.add(row.get(0)));
        return column;
    }

    /** Files, links and folders that belong to no package, and changed configuration files. */
    List<Entry> entries() {
        return entries;
    }

    /** Paths that cannot be used as file names in a workspace. */
    List<String> oddNames() {
        return oddNames;
    }

    /** The contents of files, by path. Files that are too large are missing. */
    Map<String, Bytes> contents() {
        return contents;
    }
}
