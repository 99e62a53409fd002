package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.LIST;
import static dev.suil.internal.resolve.model.Tree.Kind.LOOKUP;
import static dev.suil.internal.resolve.model.Tree.Kind.MAPPING;
import static dev.suil.internal.resolve.model.Tree.Kind.REF;
import static dev.suil.internal.resolve.model.Tree.Kind.SECRET;
import static dev.suil.internal.resolve.model.Tree.Kind.STRING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.suil.data.Entries;
import dev.suil.data.Written;
import dev.suil.internal.resolve.merge.References;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Compares references with {@link ReferenceModel}, and checks each limit from both sides. */
final class ReferenceModelTest {

    private static final int MIB = 1024 * 1024;

    @Provide
    Arbitrary<Tree> data() {
        return Dice.cases(dice -> new ReferenceGenerator(dice).data());
    }

    @Property
    void referencesResolveAsInTheModel(@ForAll("data") Tree data) {
        ReferenceModel model = new ReferenceModel(data);
        Tree expected = model.resolve("", data);

        References references = references(data);
        Entries<Written> resolved = references.resolve();

        assertEquals(
                expected.equals(data) ? null : expected.entries().toString(),
                resolved == null ? null : Bridge.trees(resolved).toString());
        List<Problem> problems = problems(references);
        Bridge.assertProblems(problems.stream().limit(model.causes.size()).toList(), model.causes);
        Bridge.assertProblems(problems.stream().skip(model.causes.size()).toList(), model.effects);
    }

    @Property(tries = 50)
    void oneReferenceResolvesWithoutTheOthers(@ForAll("data") Tree data) {
        ReferenceModel model = new ReferenceModel(data);
        Tree expected = model.resolve("", reference("{url}"));

        Written value = references(data).valueOf(Bridge.reference(reference("{url}")));

        assertEquals(
                model.causes.isEmpty() && model.effects.isEmpty() ? expected : null,
                value == null ? null : Bridge.tree(value));
    }

    @Provide
    Arbitrary<Tree> values() {
        return Dice.cases(dice -> value(dice, 3));
    }

    private static Tree value(Dice dice, int depth) {
        return switch (dice.below(depth == 0 ? 3 : 6)) {
            case 0 -> dice.string("", "text");
            case 1 -> dice.secret();
            case 2 -> dice.lookup();
            case 3 -> dice.list(dice.several(0, 2, () -> value(dice, depth - 1)));
            default -> dice.mapping(dice.mostOf("app", "ports"), key -> value(dice, depth - 1));
        };
    }

    @Property(tries = 100)
    void referencesExpandToAtMost16MiB(
            @ForAll("values") Tree value, @ForAll boolean oneMore, @ForAll boolean inString) {
        Tree last = reference(inString && value.is(STRING, SECRET) ? "/{value}" : "{value}");
        List<Tree> uses = new ArrayList<>(Collections.nCopies(15, reference("{block}")));
        uses.addAll(List.of(reference("{rest}"), reference("{value}"), last));
        Tree rest = stringOfSize(MIB - 2 * size(value) + (oneMore ? 1 : 0));

        assertLimit(
                oneMore, Map.of("block", stringOfSize(MIB), "rest", rest, "value", value, "uses", Tree.list(uses, 0)));
    }

    @Property(tries = 50)
    void referencesNestAtMost200Levels(
            @ForAll("values") Tree inner, @ForAll boolean oneMore, @ForAll @IntRange(min = 1, max = 190) int levels) {
        int room = 200 - 1 - levels - height(inner); // the data itself is a mapping

        assertLimit(
                oneMore,
                Map.of("value", nested(inner, levels), "use", nested(reference("{value}"), room + (oneMore ? 1 : 0))));
    }

    @Property
    void referenceLeadsThroughAtMost600Steps(
            @ForAll @IntRange(min = 600, max = 601) int steps, @ForAll @IntRange(max = 2) int levels) {
        Map<String, Tree> data = new LinkedHashMap<>();
        data.put("earlier", reference("{unrelated}"));
        data.put("unrelated", nested(reference("{node}"), 1));
        for (int left = steps - levels; left > 1; left--) {
            data.put("k" + left, reference("{k" + (left - 1) + "}"));
        }
        data.put("k1", nested(reference("{node}"), levels));

        assertLimit(steps > 600, data);
    }

    @Property
    void cycleIsShownFromItsFirstLineWithAtMostSixReferences(
            @ForAll @IntRange(min = 1, max = 8) int length, @ForAll @IntRange(max = 2) int shift) {
        Map<String, Tree> data = new LinkedHashMap<>();
        for (int i = 0; i < length; i++) {
            data.put("k" + i, Tree.single(REF, "{k" + ((i + 1) % length) + "}", 1 + ((i + shift) % length)));
        }
        References references = references(Tree.mapping(data, 0));
        references.resolve();

        problems(references).forEach(problem -> assertEquals(1, Bridge.line(problem.place())));
        String message = problems(references).get(0).message();
        assertEquals(
                Math.min(length, 6),
                ReferenceModel.PATH.matcher(message).results().count(),
                message);
        assertEquals(length > 6, message.contains("..."), message);
    }

    /** Each value and each key counts as one byte more than its text. */
    private static int size(Tree tree) {
        return 1
                + tree.text().replaceAll("[<>]", "").length()
                + inside(tree).mapToInt(ReferenceModelTest::size).sum()
                + (tree.is(MAPPING)
                        ? tree.entries().keySet().stream()
                                .mapToInt(key -> 1 + key.length())
                                .sum()
                        : 0);
    }

    private static int height(Tree tree) {
        return tree.is(LIST, MAPPING, LOOKUP)
                ? 1 + inside(tree).mapToInt(ReferenceModelTest::height).max().orElse(0)
                : 0;
    }

    private static Stream<Tree> inside(Tree tree) {
        return tree.is(MAPPING) ? tree.entries().values().stream() : tree.items().stream();
    }

    private static Tree nested(Tree inner, int levels) {
        Tree tree = inner;
        for (int i = 0; i < levels; i++) {
            tree = i % 2 == 0 ? Tree.list(List.of(tree), 0) : Tree.mapping(Map.of("in", tree), 0);
        }
        return tree;
    }

    private static Tree stringOfSize(int size) {
        return Tree.single(STRING, "x".repeat(size - 1), 0);
    }

    private static Tree reference(String text) {
        return Tree.single(REF, text, 0);
    }

    private static void assertLimit(boolean exceeded, Map<String, Tree> data) {
        References references = references(Tree.mapping(data, 0));
        references.resolve();
        assertEquals(
                exceeded ? List.of("yaml.limit") : List.of(),
                problems(references).stream()
                        .map(problem -> problem.code().id())
                        .distinct()
                        .toList());
    }

    private static List<Problem> problems(References references) {
        return references.broken().stream().map(References.Broken::problem).toList();
    }

    private static References references(Tree data) {
        return new References(
                Bridge.entries(data),
                ReferenceModel.NODE,
                ReferenceModel.ROLE,
                Bridge.labels(ReferenceModel.ENV, ReferenceModel.GROUPS));
    }
}
