package dev.suil.internal.resolve.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Entries;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.testing.Sample;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NearKeysTest {

    private final Random random = new Random(Sample.seed());

    @Test
    void keysOfOtherNodesDoNotChangeASuggestion() {
        NearKeys shared = new NearKeys();
        Origin place = Origin.file("a");
        for (int node = 0; node < 500; node++) {
            ArrayEntries.Builder<Value> builder = new ArrayEntries.Builder<>();
            Stream.generate(this::word)
                    .limit(20)
                    .distinct()
                    .forEach(key -> builder.add(key, place, Scalar.text("", place)));
            Entries<Value> mapping = builder.build();
            shared.add(mapping);
            String word = word();
            assertThat(shared.nearest(word, mapping)).isEqualTo(Suggest.nearest(word, mapping.keys()));
        }
    }

    private String word() {
        return Integer.toString(random.nextInt(500), 3);
    }
}
