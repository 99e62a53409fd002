package dev.suil.internal.importer.inventory;

import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Tagged;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlScalars;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds to the text of a layer. Everything that is there stays as it is written, comments too. */
record LayerText(String file, String text, SecretSyntax syntax) {

    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|(?<![\\w])'[^']*+'|(?<!\\S)#.*|\\S");

    private Entries<? extends Written> root() {
        ReadFile read = YamlReader.readLayer(text.getBytes(StandardCharsets.UTF_8), file);
        SuilException.throwIfAny(read.problems());
        return Contents.entriesOrNone(read.root());
    }

    private static @Nullable Written untagged(@Nullable Written value) {
        return value instanceof Tagged tagged ? tagged.value() : value;
    }

    /** The value at a path of one or two keys, without its tag; null if the layer has none. */
    @Nullable
    Written get(KeyPath path) {
        Written top = untagged(root().get(path.segments().get(0)));
        Entries<? extends Written> inner = Contents.entries(top);
        return path.segments().size() == 1
                ? top
                : inner == null ? null : untagged(inner.get(path.segments().get(1)));
    }

    List<String> names(KeyPath path) {
        Written list = get(path);
        return list == null || !Contents.isList(list)
                ? List.of()
                : Contents.items(list).stream().map(Written::toString).toList();
    }

    /** Adds a value at a path of one or two keys that the layer lacks. */
    LayerText with(KeyPath path, Written value) {
        String top = path.segments().get(0);
        String last = path.segments().get(path.segments().size() - 1);
        Entries<? extends Written> root = root();
        String inline =
                LayerDraft.flow(Scalar.text(last, value.origin()), syntax) + ": " + LayerDraft.flow(value, syntax);
        String block = LayerDraft.block(last, value, syntax);
        if (!root.has(top)) {
            int brace = tokens(0)
                    .dropWhile(token -> token.group().equals("-"))
                    .findFirst()
                    .filter(token -> token.group().equals("{"))
                    .map(MatchResult::start)
                    .orElse(-1);
            if (brace >= 0 && root.isEmpty()) {
                return replace(brace, inside(brace).get(1).end(), "").with(path, value);
            }
            return brace >= 0
                    ? inFlow(brace, path.segments().size() == 1 ? inline : YamlScalars.text(top) + ": {" + inline + "}")
                    : line(
                            text.length(),
                            path.segments().size() == 1 ? inline + "\n" : YamlScalars.text(top) + ":\n" + block);
        }
        Written section = Objects.requireNonNull(untagged(root.get(top)));
        Entries<? extends Written> entries = Contents.entries(section);
        int brace = opening(root.keyOrigin(root.indexOf(top)), "{");
        if (brace >= 0) {
            return inFlow(brace, inline);
        }
        int indent =
                entries == null || entries.isEmpty() ? 2 : entries.keyOrigin(0).column() - 1;
        return line(end(root.keyOrigin(root.indexOf(top))), block.replaceAll("(?m)^  ", " ".repeat(indent)));
    }

    /** Adds a name to the list at a path, before the first of {@code later} that it has. */
    LayerText withName(KeyPath path, String name, List<String> later) {
        Written list = get(path);
        if (list == null) {
            return with(path, DraftData.list(List.of(name)));
        }
        Entries<? extends Written> parent = path.segments().size() == 1
                ? root()
                : Objects.requireNonNull(
                        Contents.entries(get(KeyPath.of(path.segments().get(0)))));
        Origin key = parent.keyOrigin(
                parent.indexOf(path.segments().get(path.segments().size() - 1)));
        List<? extends Written> items = Contents.isList(list) ? Contents.items(list) : List.of();
        Written next = items.stream()
                .filter(item -> later.contains(item.toString()))
                .findFirst()
                .orElse(null);
        String word = YamlScalars.text(name);
        int bracket = opening(key, "[");
        if (bracket >= 0) {
            return next == null
                    ? inFlow(bracket, word)
                    : replace(offset(next.origin()), offset(next.origin()), word + ", ");
        }
        String dash = items.isEmpty()
                ? " ".repeat(key.column() + 1) + "- "
                : text.substring(
                        start(items.get(0).origin().line()), offset(items.get(0).origin()));
        int before = next == null ? 0 : next.origin().line();
        while (before > 1
                && text.substring(start(before - 1), start(before)).strip().startsWith("#")) {
            before--; // the comment belongs to the next item
        }
        return line(next == null ? end(key) : start(before), dash + word + "\n");
    }

    /** The strings in quotes and the other characters from an offset on, without comments and white space. */
    private Stream<MatchResult> tokens(int from) {
        return TOKEN.matcher(text)
                .region(from, text.length())
                .useTransparentBounds(true)
                .results()
                .filter(token ->
                        !token.group().startsWith("#") && !token.group().equals("\uFEFF"));
    }

    /** The offset of the bracket with which the value of a key starts; -1 if it starts in another way. */
    private int opening(Origin key, String bracket) {
        int colon = tokens(offset(key))
                .filter(token -> token.group().equals(":"))
                .findFirst()
                .orElseThrow()
                .end();
        Matcher tag = Pattern.compile("(\\s*[!&]\\S+)*").matcher(text).region(colon, text.length());
        return tokens(tag.lookingAt() ? tag.end() : colon)
                .limit(1)
                .filter(token -> token.group().equals(bracket))
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(-1);
    }

    /** The tokens from a bracket to the one that closes it. */
    private List<MatchResult> inside(int bracket) {
        List<MatchResult> all = new ArrayList<>();
        int depth = 0;
        for (MatchResult token : tokens(bracket).toList()) {
            all.add(token);
            depth += token.group().matches("[\\[{]") ? 1 : token.group().matches("[\\]}]") ? -1 : 0;
            if (depth == 0) {
                break;
            }
        }
        return all;
    }

    private LayerText inFlow(int bracket, String entry) {
        List<MatchResult> all = inside(bracket);
        MatchResult last = all.get(all.size() - 2);
        return replace(
                last.end(), last.end(), (all.size() == 2 ? "" : last.group().equals(",") ? " " : ", ") + entry);
    }

    /** The offset after the last line of the block that a key starts. */
    private int end(Origin key) {
        int last = key.line();
        List<String> lines = text.lines().toList();
        for (int at = key.line(); at < lines.size(); at++) {
            String line = lines.get(at);
            int indent = line.length() - line.stripLeading().length();
            if (!line.isBlank()
                    && (indent >= key.column()
                            || (indent == key.column() - 1 && line.strip().startsWith("- ")))) {
                last = at + 1;
            } else if (!line.isBlank() && !line.strip().startsWith("#")) {
                break;
            }
        }
        return start(last + 1);
    }

    private int start(int line) {
        int offset = text.startsWith("\uFEFF") ? 1 : 0;
        for (int at = 1; at < line && offset < text.length(); at++) {
            offset = text.indexOf('\n', offset) < 0 ? text.length() : text.indexOf('\n', offset) + 1;
        }
        return offset;
    }

    private int offset(Origin place) {
        return text.offsetByCodePoints(start(place.line()), place.column() - 1);
    }

    private LayerText line(int at, String lines) {
        String whole = (at == 0 || text.charAt(at - 1) == '\n' ? "" : "\n") + lines;
        return replace(at, at, text.contains("\r\n") ? whole.replace("\n", "\r\n") : whole);
    }

    private LayerText replace(int from, int to, String part) {
        return new LayerText(file, text.substring(0, from) + part + text.substring(to), syntax);
    }

    /** Whether it has all values of an earlier text. An unusual layout can lead an addition astray. */
    boolean keeps(LayerText earlier) {
        try {
            Origin nowhere = Origin.file("");
            return !earlier.root().has("sops")
                    && has(
                            new WrittenMapping(
                                    ArrayEntries.Builder.<Written>startingWith(root(), 0)
                                            .build(),
                                    nowhere),
                            new WrittenMapping(
                                    ArrayEntries.Builder.<Written>startingWith(earlier.root(), 0)
                                            .build(),
                                    nowhere));
        } catch (SuilException e) {
            return false;
        }
    }

    private static boolean has(@Nullable Written now, Written before) {
        Written is = untagged(now);
        Written was = Objects.requireNonNull(untagged(before));
        Entries<? extends Written> entries = Contents.entries(is);
        Entries<? extends Written> old = Contents.entries(was);
        if (is == null || (was instanceof Scalar scalar && scalar.isNull())) {
            return is != null;
        } else if (entries != null && old != null) {
            return IntStream.range(0, old.size()).allMatch(i -> has(entries.get(old.key(i)), old.value(i)));
        }
        return Contents.isList(was)
                ? Contents.items(was).stream()
                        .allMatch(item -> Contents.items(is).stream().anyMatch(one -> has(one, item)))
                : was instanceof LookupMarker || is.equals(was);
    }
}
