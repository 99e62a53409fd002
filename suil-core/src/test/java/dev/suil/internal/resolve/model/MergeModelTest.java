package dev.suil.internal.resolve.model;

import static dev.suil.internal.resolve.model.Tree.Kind.REF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.suil.data.Entries;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.resolve.merge.SharedMerges;
import dev.suil.internal.workspace.Layer;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares merging with {@link MergeModel}: values, order of keys, origins and problems. */
final class MergeModelTest {

    @Provide
    Arbitrary<List<Tree>> layers() {
        return Dice.cases(dice -> new MergeGenerator(dice).layers());
    }

    @Property
    void layersMergeAsInTheModel(@ForAll("layers") List<Tree> layers) {
        MergeModel model = new MergeModel(layers);

        Merged merged = merge(new SharedMerges(), convert(layers));

        assertEquals(model.data.toString(), Bridge.trees(merged.data()).toString());
        Bridge.assertProblems(merged.problems(), model.mistakes);
        Bridge.assertProblems(merged.warnings(), warnings(layers));
    }

    @Provide
    Arbitrary<List<Tree>> pairs() {
        return Dice.cases(dice -> dice.several(
                2,
                2,
                () -> dice.mapping(
                        List.of("port"), key -> dice.oneIn(2) ? dice.lookup() : dice.string("80", "ENC[abc]"))));
    }

    @Property(tries = 50)
    void nodesShareAResultOnlyIfTheirLayersAreTheSame(@ForAll("pairs") List<Tree> pair) {
        SharedMerges shared = new SharedMerges();
        List<Layer> layers = convert(pair);

        Merged both = merge(shared, layers);
        Merged upperOnly = merge(shared, layers.subList(1, 2));

        assertSame(both, merge(shared, layers));
        assertEquals(new MergeModel(pair.subList(1, 2)).data, Bridge.trees(upperOnly.data()));
    }

    @Property(tries = 50)
    void problemsOfOtherStagesAreKeptWithThoseOfMerging(@ForAll("pairs") List<Tree> pair) {
        List<Problem> other = List.of(Problem.of(ProblemCode.YAML_SYNTAX, null, "unreadable"));
        List<Mistake> expected = new ArrayList<>(new MergeModel(pair).mistakes);
        expected.addAll(Collections.nCopies(3, new Mistake("yaml.syntax", "", 0, 0, List.of())));

        Merged merged = merge(new SharedMerges(), convert(pair))
                .over(new Layer("broken.yaml", Entries.empty(), other))
                .with(other)
                .with(Entries.empty(), other, List.of());

        Bridge.assertProblems(merged.problems(), expected);
        Bridge.assertProblems(merged.warnings(), warnings(pair));
    }

    @Property(tries = 50)
    void referencesAreFoundAtAnyDepth(@ForAll("layers") List<Tree> layers) {
        List<Tree> values = new ArrayList<>();
        layers.get(0).walk("", (path, value) -> values.add(value));

        assertEquals(
                values.stream().filter(value -> value.is(REF)).toList(),
                References.in(Bridge.written(layers.get(0))).map(Bridge::tree).toList());
    }

    private static List<Mistake> warnings(List<Tree> layers) {
        List<Mistake> warnings = new ArrayList<>();
        Tree.list(layers, 0).walk("", (path, value) -> {
            String code = MergeGenerator.SUSPICIOUS.get(value.text());
            if (code != null) {
                warnings.add(Mistake.at(value, code, path));
            }
        });
        return warnings;
    }

    private static List<Layer> convert(List<Tree> layers) {
        return layers.stream()
                .map(layer -> new Layer("data.yaml", Bridge.entries(layer), List.of()))
                .toList();
    }

    private static Merged merge(SharedMerges shared, List<Layer> layers) {
        Merged merged = shared.nothing();
        for (Layer layer : layers) {
            merged = shared.over(merged, layer);
        }
        return merged;
    }
}
