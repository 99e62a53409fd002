package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The repositories in apt's files. apt refuses all work if two files have one repository with different keys. */
final class AptSources extends BuiltInSource<String, AptSources.Files> {
    static final String FOLDER = "/etc/apt/sources.list.d/";
    static final Fact<String, Files> ALL = new Fact<>(new AptSources(), "all");

    private static final Pattern ONE_LINE =
            Pattern.compile("\\s*deb(?:-src)?\\s+(?:\\[([^]]*)]\\s*)?(\\S+)\\s+(\\S+).*");
    private static final Pattern SIGNED_BY = Pattern.compile("(?:^|\\s)signed-by=(\\S+)");

    private AptSources() {
        super("package.apt-sources");
    }

    /** @param key the value of {@code Signed-By} without white space; empty for none */
    record Source(String uri, String suite, String key) {
        Source {
            uri = uri.replaceFirst("/$", "").replaceFirst("//[^/]*@", "//");
            key = key.replaceAll("[\\s,]", "");
        }

        /** apt lets a later file add a key, but neither change nor omit it. */
        boolean contradicts(Source later) {
            return uri.equals(later.uri) && suite.equals(later.suite) && !key.isEmpty() && !key.equals(later.key);
        }
    }

    record Files(Map<String, List<Source>> byPath) {}

    /** No other file may contradict the file {@code path} with this content. */
    static Need agreeWith(String path, Bytes content) {
        List<Source> own = sources(path, content);
        return new Need(
                Set.of(ALL),
                facts -> contradicting(path, own, facts).isEmpty(),
                "",
                changed -> changed.key() instanceof Trees.Key,
                facts -> Messages.text("AptSources.otherKey", String.join(", ", contradicting(path, own, facts))));
    }

    private static List<String> contradicting(String path, List<Source> own, Facts facts) {
        List<String> files = new ArrayList<>();
        facts.get(ALL).byPath().forEach((other, found) -> {
            boolean earlier = other.compareTo(path) < 0;
            if (!other.equals(path)
                    && planned(other, found, facts).stream()
                            .anyMatch(one -> own.stream()
                                    .anyMatch(mine -> earlier ? one.contradicts(mine) : mine.contradicts(one)))) {
                files.add(other);
            }
        });
        return files;
    }

    /** The sources of a file after the earlier steps; none if these change it in a way that is not known. */
    private static List<Source> planned(String path, List<Source> found, Facts facts) {
        List<FileState> known = facts.all().stream()
                .filter(fact -> fact.key() instanceof FileKey key && key.path().equals(path))
                .flatMap(fact -> facts.get(fact) instanceof FileState state ? Stream.of(state) : Stream.empty())
                .toList();
        return known.isEmpty()
                ? found
                : known.stream()
                        .flatMap(state -> state.bytes().stream())
                        .findFirst()
                        .map(content -> sources(path, content))
                        .orElse(known.stream().allMatch(FileState::isFile) ? found : List.of());
    }

    private static List<Source> sources(String path, Bytes content) {
        return sources(
                path,
                new String(content.toArray(), StandardCharsets.UTF_8).lines().toList());
    }

    private static List<Source> sources(String path, List<String> lines) {
        if (path.endsWith(".list")) {
            return lines.stream()
                    .map(ONE_LINE::matcher)
                    .filter(Matcher::matches)
                    .map(line -> {
                        Matcher key = SIGNED_BY.matcher(Objects.requireNonNullElse(line.group(1), ""));
                        return new Source(line.group(2), line.group(3), key.find() ? key.group(1) : "");
                    })
                    .toList();
        }
        String text = lines.stream().filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n"));
        return Stream.of(text.split("\n\n+")).flatMap(AptSources::ofStanza).toList();
    }

    private static Stream<Source> ofStanza(String stanza) {
        Map<String, String> fields = new HashMap<>();
        for (String field : stanza.split("\n(?![ \t])", 0)) {
            String[] part = field.split(":", 2);
            fields.put(part[0].toLowerCase(Locale.ROOT), part.length < 2 ? "" : part[1].strip());
        }
        return fields.getOrDefault("enabled", "").matches("(?i)no|false|off|0|without|disable")
                ? Stream.empty()
                : Stream.of(fields.getOrDefault("uris", "").split("\\s+"))
                        .flatMap(uri -> Stream.of(
                                        fields.getOrDefault("suites", "").split("\\s+"))
                                .map(suite -> new Source(uri, suite, fields.getOrDefault("signed-by", ""))));
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(AptSources.class, "apt-sources.sh");
    }

    @Override
    public Map<String, Files> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, List<Source>> files = new TreeMap<>();
        while (String.valueOf(answer.peek()).startsWith("file ")) {
            String path = answer.next("file ");
            List<String> lines = new ArrayList<>();
            while (String.valueOf(answer.peek()).startsWith("| ")) {
                lines.add(answer.next("| "));
            }
            files.put(path, sources(path, lines));
        }
        answer.next("end");
        answer.end();
        return Map.of(ALL.key(), new Files(files));
    }

    /** An address can have a token in it. */
    @Override
    public Object shown(Files value) {
        return List.copyOf(value.byPath().keySet());
    }
}
