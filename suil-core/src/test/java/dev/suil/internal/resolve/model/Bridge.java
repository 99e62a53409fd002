package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LOOKUP;
import static dev.suil.internal.resolve.model.Tree.Kind.NULL;
import static dev.suil.internal.resolve.model.Tree.Kind.NUMBER;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;
import static dev.suil.internal.resolve.model.Tree.Kind.SECRET;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Written;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.BareWords;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.Reference;
import dev.suil.internal.support.data.Tag;
import dev.suil.internal.support.data.Tagged;
import dev.suil.problem.Problem;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between the values of the models and those of the product, and compares their problems. */
final class Bridge {

    private Bridge() {}

    static Origin origin(int line) {
        return new Origin("data.yaml", line, 1);
    }

    static int line(@Nullable Origin origin) {
        return origin == null ? 0 : origin.line();
    }

    static Map<String, String> labels(String env, List<String> groups) {
        return new LabelMap(
                new TreeMap<>(Map.of("env", env, "groups", String.join(",", groups))),
                Map.of("groups", groups),
                Set.of());
    }

    static Written written(Tree tree) {
        Origin origin = origin(tree.line());
        String text = tree.text();
        return switch (tree.kind()) {
            case NULL -> new Scalar(Scalar.Type.NULL, text, origin);
            case STRING -> new Scalar(Scalar.Type.TEXT, text, origin, BareWords.is(text));
            case NUMBER -> new Scalar(Scalar.Type.INTEGER, text, origin);
            case SECRET -> SecretValue.of(text.substring(1, text.length() - 1).getBytes(UTF_8), origin);
            case REF -> reference(tree);
            case LOOKUP -> marker(tree);
            case LIST ->
                Contents.list(tree.items().stream().map(Bridge::written).toList(), origin);
            case MAPPING -> Contents.mapping(entries(tree), origin);
            case TAG -> new Tagged(constant(Tag.class, text), written(tree.untagged()), origin);
        };
    }

    /** The entries of a mapping. Each key is on the line of its value. */
    static Entries<Written> entries(Tree mapping) {
        ArrayEntries.Builder<Written> entries = new ArrayEntries.Builder<>();
        mapping.entries().forEach((key, value) -> entries.add(key, origin(value.line()), written(value)));
        return entries.build();
    }

    static Reference reference(Tree tree) {
        List<KeyPath> paths = ReferenceModel.PATH
                .matcher(tree.text())
                .results()
                .map(match -> path(match.group(1)))
                .toList();
        return new Reference(
                tree.text(), paths, List.of(ReferenceModel.PATH.split(tree.text(), -1)), origin(tree.line()));
    }

    static LookupMarker marker(Tree tree) {
        String role = tree.option("role", "");
        return new LookupMarker(
                path(tree.option("field", "")),
                tree.option("nodes", "*"),
                role.isEmpty() ? null : role,
                constant(LookupMarker.Ip.class, tree.option("ip", "any")),
                format(tree.option("format", "")),
                constant(LookupMarker.Self.class, tree.option("self", "include")),
                tree.entries().containsKey("one"),
                origin(tree.line()),
                Map.of(),
                false,
                false);
    }

    static @Nullable List<LookupMarker.FormatPart> format(String format) {
        return format.isEmpty()
                ? null
                : Stream.of(format.split("(?=\\{)|(?<=})"))
                        .map(Bridge::formatPart)
                        .toList();
    }

    private static LookupMarker.FormatPart formatPart(String text) {
        return text.startsWith("{")
                ? constant(LookupMarker.Placeholder.class, text.substring(1, text.length() - 1))
                : new LookupMarker.Literal(text);
    }

    static KeyPath path(String dotted) {
        return KeyPath.of(dotted.split("\\."));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) {
        return Enum.valueOf(type, name.toUpperCase(Locale.ROOT));
    }

    /** Converts a result of the product. Of a lookup, only the field and the line are kept. */
    static Tree tree(Written value) {
        int line = value.origin().line();
        if (value instanceof Scalar scalar) {
            return Tree.single(
                    scalar.isNull() ? NULL : scalar.type() == Scalar.Type.TEXT ? STRING : NUMBER, scalar.text(), line);
        } else if (value instanceof Secret secret) {
            return Tree.single(
                    SECRET, SecretValue.parts(secret).stream().map(Bridge::text).collect(Collectors.joining()), line);
        } else if (value instanceof Reference reference) {
            return Tree.single(REF, reference.text(), line);
        } else if (value instanceof LookupMarker marker) {
            return new Tree(
                    LOOKUP,
                    "",
                    Map.of("field", Tree.single(STRING, marker.field().toString(), line)),
                    List.of(),
                    line);
        } else if (value instanceof Tagged tagged) {
            return tree(tagged.value()).tagged(tagged.tag().name());
        }
        Entries<? extends Written> entries = Contents.entries(value);
        return entries == null
                ? Tree.list(Contents.items(value).stream().map(Bridge::tree).toList(), line)
                : Tree.mapping(trees(entries), line);
    }

    static Map<String, Tree> trees(Entries<? extends Written> entries) {
        Map<String, Tree> trees = new LinkedHashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            trees.put(entries.key(i), tree(entries.value(i)));
        }
        return trees;
    }

    private static String text(SecretValue.Part part) {
        return part instanceof SecretValue.Plain plain
                ? plain.text()
                : "<" + new String(((SecretValue.Ciphertext) part).bytes(), UTF_8) + ">";
    }

    /** Checks that exactly the expected problems are reported, in any order. */
    static void assertProblems(List<Problem> actual, List<Mistake> expected) {
        List<String> summaries = actual.stream().map(Bridge::summary).toList();
        assertEquals(
                expected.stream().map(Mistake::summary).sorted().toList(),
                summaries.stream().sorted().toList());
        Map<String, String> texts = new HashMap<>();
        for (int i = 0; i < actual.size(); i++) {
            texts.merge(
                    summaries.get(i),
                    actual.get(i).message() + "\n" + actual.get(i).hint() + "\n",
                    String::concat);
        }
        for (Mistake mistake : expected) {
            String text = texts.getOrDefault(mistake.summary(), "");
            assertTrue(mistake.mentions().stream().allMatch(text::contains), () -> mistake + ", but was: " + text);
        }
    }

    private static String summary(Problem problem) {
        return new Mistake(
                        problem.code().id(),
                        Objects.toString(problem.path(), ""),
                        line(problem.place()),
                        line(problem.other()),
                        List.of())
                .summary();
    }
}
