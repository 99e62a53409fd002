package dev.suil.testkit.arbitraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.resolve.explain.Explainer;
import dev.suil.internal.resolve.explain.Explainer.ExplainedLayer;
import dev.suil.internal.resolve.lookup.Expansion;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.resolve.lookup.SeenNode;
import dev.suil.internal.resolve.merge.Merged;
import dev.suil.internal.resolve.merge.References;
import dev.suil.internal.resolve.provenance.Contribution;
import dev.suil.internal.resolve.provenance.Contribution.Effect;
import dev.suil.internal.resolve.provenance.LayerLookup;
import dev.suil.internal.resolve.provenance.NodeExplanation;
import dev.suil.internal.resolve.provenance.Part;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The explanation of a value must match the result of merging and lookups. */
final class ExplanationLawsTest {

    private static final KeyPath APP = KeyPath.of("app");

    @Provide
    Arbitrary<List<String>> stacks() {
        return Layers.stacks();
    }

    @Property
    void valueComesFromTheHighestLayerThatSetsIt(@ForAll("stacks") List<String> texts) {
        for (Part part : everyPart(explain(texts).root())) {
            if (part.value() instanceof Scalar scalar && part.lookups().isEmpty() && !isLookedUp(part)) {
                Contribution highest = highest(part);
                assertThat(highest.written().origin())
                        .as("%s in %s", part.path(), texts)
                        .isEqualTo(scalar.origin());
            }
        }
    }

    @Property
    void partsOfAValueAreItsEntriesItemsAndDeletions(@ForAll("stacks") List<String> texts) {
        for (Part part : everyPart(explain(texts).root())) {
            List<?> there = part.parts().stream()
                    .map(Part::value)
                    .filter(Objects::nonNull)
                    .toList();
            if (part.value() instanceof Mapping mapping) {
                List<Object> values = new ArrayList<>();
                for (int i = 0; i < mapping.entries().size(); i++) {
                    values.add(mapping.entries().value(i));
                }
                assertThat(there).as("%s in %s", part.path(), texts).isEqualTo(values);
            } else if (part.value() instanceof Sequence sequence && !isLookedUp(part)) {
                assertThat(there).as("%s in %s", part.path(), texts).isEqualTo(sequence.items());
            }
        }
    }

    @Property
    void presentKeysWereSetAndMissingKeysWereDeleted(@ForAll("stacks") List<String> texts) {
        for (Part part : everyPart(explain(texts).root())) {
            if (part.value() == null && !part.path().equals(APP)) {
                assertThat(part.contributions().stream().map(Contribution::effect))
                        .as("%s in %s", part.path(), texts)
                        .contains(Effect.DELETED);
            } else if (part.value() != null) {
                assertThat(highest(part).effect())
                        .as("%s in %s", part.path(), texts)
                        .isNotEqualTo(Effect.DELETED);
            }
        }
    }

    /** Whether the whole value is a lookup, so that the items come from it. */
    private static boolean isLookedUp(Part part) {
        return highest(part).effect() == Effect.LOOKED_UP
                || !part.lookups().isEmpty() && part.parts().isEmpty();
    }

    private static Contribution highest(Part part) {
        List<Contribution> contributions = part.contributions().stream()
                .filter(one -> one.effect() != Effect.NOTHING)
                .toList();
        assertThat(contributions).as(part.path().toString()).isNotEmpty();
        return contributions.get(contributions.size() - 1);
    }

    private static List<Part> everyPart(Part root) {
        List<Part> all = new ArrayList<>();
        if (!root.contributions().isEmpty()) {
            all.add(root);
            root.parts().forEach(part -> all.addAll(everyPart(part)));
        }
        return all;
    }

    private static NodeExplanation explain(List<String> texts) {
        List<ExplainedLayer> layers = new ArrayList<>();
        Merged merged = Merged.nothing();
        for (int i = 0; i < texts.size(); i++) {
            Layer layer = layer("data/" + i + ".yaml", texts.get(i));
            layers.add(new ExplainedLayer(
                    new LayerLookup(layer.file(), null, null, null, LayerLookup.State.FOUND), layer));
            merged = merged.over(layer);
        }
        OneNode node = new OneNode(merged.data());
        Lookups lookups = Lookups.ofWorkspace(() -> List.of(node), field -> false);
        Mapping resolved = (Mapping) new Expansion(lookups, node.name(), new Problems())
                .expand(new WrittenMapping(merged.data(), Origin.file("")), KeyPath.ROOT);
        return Explainer.explain(
                "n",
                data -> new References(data, "n", "r", Map.of()),
                APP,
                layers,
                resolved,
                marker -> lookups.answers(marker, node.name()));
    }

    private static Layer layer(String file, String text) {
        String nested = text.isEmpty() ? "app: {}\n" : "app:\n" + text.indent(2);
        Written root = Objects.requireNonNull(YamlReader.readLayer(nested.getBytes(StandardCharsets.UTF_8), file)
                .root());
        ArrayEntries.Builder<Written> data = new ArrayEntries.Builder<>(1);
        Entries<? extends Written> entries = Objects.requireNonNull(Contents.entries(root));
        for (int i = 0; i < entries.size(); i++) {
            data.add(entries.key(i), entries.keyOrigin(i), entries.value(i));
        }
        return new Layer(file, data.build(), List.of());
    }

    private record OneNode(Entries<Written> data) implements SeenNode {
        @Override
        public String name() {
            return "n";
        }

        @Override
        public String role() {
            return "r";
        }

        @Override
        public boolean provisional() {
            return false;
        }

        @Override
        public List<Problem> problems(KeyPath field) {
            return List.of();
        }
    }
}
