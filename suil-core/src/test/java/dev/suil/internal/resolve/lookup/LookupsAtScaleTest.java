package dev.suil.internal.resolve.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.AllBut;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.problem.Problems;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every node in a fleet looks up every other node. The tests count reads instead of measuring time. */
class LookupsAtScaleTest {

    private static final Origin HERE = new Origin("f", 1, 1);
    private static final KeyPath FIELD = KeyPath.of("net", "ip");

    private final AtomicInteger reads = new AtomicInteger();

    @ParameterizedTest
    @EnumSource(Self.class)
    void everyNodeIsReadOnceForAnyNumberOfLookups(Self self) {
        for (int size : List.of(100, 1000)) {
            reads.set(0);
            askEach(fleet(size), self);
            assertThat(reads).hasValue(size);
        }
    }

    @Test
    void lookupsOfAllNodesShareOneList() {
        List<Sequence> answers = askEach(fleet(100), Self.INCLUDE);
        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.items())
                        .hasSize(200)
                        .isSameAs(answers.get(0).items()));
    }

    @Test
    void lookupsOfOtherNodesOmitTheCurrentNodeAndKeepTheOrder() {
        List<Node> fleet = fleet(50);
        List<Sequence> answers = askEach(fleet, Self.EXCLUDE);
        List<Value> all = askEach(fleet, Self.INCLUDE).get(0).items();
        for (int i = 0; i < fleet.size(); i++) {
            List<Value> others = new ArrayList<>(all);
            others.subList(2 * i, 2 * i + 2).clear();
            assertThat(answers.get(i).items()).isEqualTo(others).isInstanceOf(AllBut.class);
        }
    }

    private List<Node> fleet(int size) {
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            nodes.add(new Node("n%05d".formatted(i), reads));
        }
        return nodes;
    }

    private static List<Sequence> askEach(List<Node> fleet, Self self) {
        Lookups lookups = Lookups.ofWorkspace(() -> fleet, field -> false);
        LookupMarker marker =
                new LookupMarker(FIELD, "*", null, Ip.ANY, null, self, false, HERE, Map.of(), false, false);
        Problems problems = new Problems();
        List<Sequence> answers = fleet.stream()
                .map(node -> (Sequence)
                        new Expansion(lookups, node.name(), problems).expand(marker, KeyPath.of("app", "peers")))
                .toList();
        assertThat(problems.list()).isEmpty();
        return answers;
    }

    /** A node with two addresses that counts how often its data is read. */
    private record Node(String name, AtomicInteger reads) implements SeenNode {

        @Override
        public String role() {
            return "web";
        }

        @Override
        public Entries<Written> data() {
            reads.incrementAndGet();
            List<Value> addresses = List.of(Scalar.text(name + "-a", HERE), Scalar.text(name + "-b", HERE));
            Entries<Value> net = new ArrayEntries.Builder<Value>()
                    .add("ip", HERE, new Sequence(addresses, HERE))
                    .build();
            return new ArrayEntries.Builder<Written>()
                    .add("net", HERE, new Mapping(net, HERE))
                    .build();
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
