package dev.suil.internal.diff;

import dev.suil.internal.support.text.YamlFiles;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the edited places of one file, in linear time. */
final class FileEdits {

    /** With more places than this, the file as a whole is the cause. */
    private static final int PLACES = 12;

    private static final Pattern YAML_PARTS = Pattern.compile("^\\s*- |[\\w-]+: |[{}\\[\\],\"']");

    /** Lines in a row that only one version has. */
    private record Run(int line, List<String> lines) {}

    private FileEdits() {}

    /** Empty only if the contents are equal. */
    static List<Edits.Edit> between(String file, Optional<Bytes> was, Optional<Bytes> is) {
        if (was.equals(is)) {
            return List.of();
        }
        List<String> old = lines(was);
        List<String> now = lines(is);
        Map<Integer, Run> gone = runs(file, old, now);
        List<Edits.Edit> edits = new ArrayList<>();
        runs(file, now, old).forEach((after, run) -> {
            Run replaced = gone.remove(after);
            edits.add(edit(
                    file,
                    run.line(),
                    run.lines().size(),
                    false,
                    Stream.concat(
                            run.lines().stream(), replaced == null ? Stream.empty() : replaced.lines().stream())));
        });
        gone.values().forEach(run -> edits.add(edit(file, run.line(), 0, true, run.lines().stream())));
        return old.isEmpty() || now.isEmpty() || edits.isEmpty() || edits.size() > PLACES
                ? List.of(whole(file, is.isEmpty()))
                : edits;
    }

    static Edits.Edit whole(String file, boolean old) {
        return edit(file, 0, old ? 0 : Integer.MAX_VALUE, old, Stream.empty());
    }

    /** By the number of common lines before them. A comment in YAML is no edit. */
    private static Map<Integer, Run> runs(String file, List<String> own, List<String> other) {
        int start = 0;
        int end = 0;
        int shorter = Math.min(own.size(), other.size());
        while (start < shorter && own.get(start).equals(other.get(start))) {
            start++;
        }
        while (start + end < shorter && own.get(own.size() - 1 - end).equals(other.get(other.size() - 1 - end))) {
            end++;
        }
        Map<String, Integer> left = new HashMap<>();
        other.subList(start, other.size() - end).forEach(line -> left.merge(line, 1, Integer::sum));
        Map<Integer, Run> runs = new LinkedHashMap<>();
        int common = 0;
        for (int i = start; i < own.size() - end; i++) {
            String line = own.get(i);
            int number = i + 1;
            if (left.merge(line, -1, Integer::sum) >= 0) {
                common++;
            } else if (!YamlFiles.isYaml(file)
                    || !(line.isBlank() || line.strip().startsWith("#"))) {
                Run run = runs.computeIfAbsent(common, any -> new Run(number, new ArrayList<>()));
                while (run.line() + run.lines().size() <= number) { // skipped lines count as empty
                    run.lines().add(run.line() + run.lines().size() < number ? "" : line);
                }
            }
        }
        return runs;
    }

    private static Edits.Edit edit(String file, int line, int count, boolean old, Stream<String> lines) {
        Stream<String> parts = YamlFiles.isYaml(file) ? lines.flatMap(YAML_PARTS::splitAsStream) : lines;
        String name = "/" + file.substring(file.lastIndexOf('/') + 1);
        return new Edits.Edit(
                new FoundDifference.Cause(file, line, old),
                Stream.concat(Stream.of(name), parts.map(String::strip).limit(100))
                        .toList(),
                count);
    }

    private static List<String> lines(Optional<Bytes> content) {
        String text = content.filter(Bytes::isInMemory)
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
                .orElse("");
        return text.indexOf('\0') >= 0 ? List.of() : text.lines().toList();
    }
}
