package dev.suil.internal.resolve.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.Expansion;
import dev.suil.internal.resolve.lookup.IpLiteral;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.resolve.lookup.SeenNode;
import dev.suil.internal.resolve.model.LookupModel.Fleet;
import dev.suil.internal.resolve.model.LookupModel.Peer;
import dev.suil.internal.resolve.model.LookupModel.State;
import dev.suil.internal.resolve.provenance.LookupAnswer;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.problem.Problems;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares lookups with {@link LookupModel}: values, sources, explanations and problems. */
final class LookupModelTest {

    @Provide
    Arbitrary<Fleet> fleets() {
        return Dice.cases(dice -> new LookupGenerator(dice).fleet());
    }

    @Provide
    Arbitrary<String> addresses() {
        return Dice.cases(dice -> new LookupGenerator(dice).address());
    }

    @Property
    void lookupsOfEveryNodeExpandAsInTheModel(@ForAll("fleets") Fleet fleet) {
        Lookups shared = lookups(fleet);
        fleet.searched().forEach(peer -> assertExpansion(fleet, shared, peer.name()));
    }

    @Property(tries = 50)
    void lookupsSeeTheNewVersionOfANode(@ForAll("fleets") Fleet fleet) {
        Peer probed = fleet.peers().get(0);
        List<Peer> earlier = new ArrayList<>(fleet.peers());
        earlier.set(0, new Peer(probed.name(), probed.role(), State.OS_UNKNOWN, true, Tree.mapping(Map.of(), 0)));

        Lookups lookups =
                lookups(new Fleet(earlier, false, true, fleet.config())).with(new Seen(probed));

        assertExpansion(new Fleet(fleet.peers(), false, true, fleet.config()), lookups, probed.name());
    }

    @Property(tries = 200)
    void explanationSaysWhyEachValueIsLeftOut(@ForAll("fleets") Fleet fleet) {
        Tree lookup = Objects.requireNonNull(fleet.config().get("alone"));

        List<LookupAnswer> answers = lookups(fleet).answers(Bridge.marker(lookup), "db-1");

        assertEquals(
                fleet.searched().stream().map(Peer::name).toList(),
                answers.stream().map(LookupAnswer::node).toList());
        for (int i = 0; i < answers.size(); i++) {
            LookupModel.Answer expected = new LookupModel(fleet, "db-1")
                    .answer(lookup, fleet.searched().get(i));
            assertEquals(
                    expected.values(),
                    answers.get(i).values().stream().map(Bridge::tree).toList());
            if (expected.refused().isEmpty()) {
                assertEquals(
                        expected.skips(),
                        answers.get(i).skips().stream()
                                .map(skip -> skip.reason() + "@" + Bridge.line(skip.place()))
                                .toList());
            }
        }
    }

    @Property(tries = 200)
    void nodeOutsideTheRunCountsIfItMayHaveAValue(@ForAll("fleets") Fleet fleet) {
        Tree lookup = Objects.requireNonNull(fleet.config().get("alone"));
        List<Peer> outside =
                fleet.peers().stream().filter(peer -> !peer.inRun()).toList();
        Set<String> names = Stream.concat(Stream.of("gone"), outside.stream().map(Peer::name))
                .collect(Collectors.toSet());

        assertEquals(
                new LookupModel(fleet, "db-1").possibleSources(lookup, outside),
                lookups(fleet).workspace().mayHave(Bridge.marker(lookup), "db-1", names));
    }

    @Property
    void addressesAreThoseOfTheGrammar(@ForAll("addresses") String text) {
        assertEquals(AddressModel.is(text, "v4"), IpLiteral.is(text, LookupMarker.Ip.V4), "v4");
        assertEquals(AddressModel.is(text, "v6"), IpLiteral.is(text, LookupMarker.Ip.V6), "v6");
    }

    private static void assertExpansion(Fleet fleet, Lookups lookups, String asking) {
        LookupModel model = new LookupModel(fleet, asking);
        Problems problems = new Problems();
        Expansion expansion = new Expansion(lookups, asking, problems);

        Value expanded = expansion.expand(Bridge.written(fleet.config()), KeyPath.of("web"));

        assertEquals(
                model.expand("web", fleet.config()).toString(),
                Bridge.tree(expanded).toString(),
                asking);
        Bridge.assertProblems(problems.list(), model.mistakes);
        problems.list()
                .forEach(problem ->
                        assertEquals(problem.code() == ProblemCode.YAML_SYNTAX ? null : asking, problem.node()));
        assertEquals(
                model.supplies,
                expansion.found().stream()
                        .map(found -> new LookupModel.Supply(
                                found.path().toString(), found.marker().origin().line(), found.nodes()))
                        .toList());
    }

    private static Lookups lookups(Fleet fleet) {
        List<Seen> all = fleet.peers().stream().map(Seen::new).toList();
        Lookups workspace = Lookups.ofWorkspace(() -> all, field -> fleet.inOsLayer());
        return fleet.runOnly()
                ? workspace.ofRun(
                        all.stream().filter(seen -> seen.peer().inRun()).toList())
                : workspace;
    }

    private record Seen(String name, String role, Entries<Written> data, Peer peer) implements SeenNode {

        Seen(Peer peer) {
            this(peer.name(), peer.role(), Bridge.entries(peer.data()), peer);
        }

        @Override
        public boolean provisional() {
            return peer.state() == State.OS_UNKNOWN || peer.state() == State.WAITS_FOR_OS;
        }

        @Override
        public boolean waitsForOs(KeyPath field) {
            return peer.state() == State.WAITS_FOR_OS;
        }

        @Override
        public List<Problem> problems(KeyPath field) {
            return peer.state() == State.UNREADABLE
                    ? List.of(Problem.of(
                            ProblemCode.YAML_SYNTAX, Bridge.origin(peer.data().line()), "unreadable"))
                    : List.of();
        }
    }
}
