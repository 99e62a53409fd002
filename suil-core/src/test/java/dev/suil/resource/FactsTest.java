package dev.suil.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

final class FactsTest {

    @Property(tries = 200)
    void lastChangeOfAFactWinsRegardlessOfOtherChanges(
            @ForAll @Size(max = 60) List<@Size(max = 5) List<@IntRange(max = 40) Integer>> changes) {
        Map<Fact<?, ?>, Object> expected = new HashMap<>(Map.of(path(0), FileState.ABSENT));
        Facts facts = Facts.of(expected);
        for (List<Integer> change : changes) {
            Facts before = facts;
            Map<Fact<?, ?>, Object> held = Map.copyOf(expected);
            Map<Fact<?, ?>, Object> changed = new HashMap<>();
            change.forEach(i -> changed.put(
                    path(i), expected.get(path(i)) == FileState.ABSENT ? FileState.UNKNOWN : FileState.ABSENT));

            facts = before.with(changed);
            expected.putAll(changed);

            assertSame(facts, expected);
            assertSame(before, held);
        }
    }

    private static void assertSame(Facts facts, Map<Fact<?, ?>, Object> expected) {
        assertThat(facts.all()).isEqualTo(expected.keySet());
        expected.forEach((fact, state) -> assertThat((Object) facts.get(fact)).isSameAs(state));
    }

    private static Fact<?, ?> path(int i) {
        return FilesSource.attributes("/" + i);
    }
}
