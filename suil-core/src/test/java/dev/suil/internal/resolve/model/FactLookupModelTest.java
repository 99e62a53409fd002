package dev.suil.internal.resolve.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.resolve.lookup.Environments;
import dev.suil.internal.resolve.lookup.Expansion;
import dev.suil.internal.resolve.lookup.Lookups;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.resolve.lookup.SeenNode;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.resolve.lookup.SuppliedFact.State;
import dev.suil.internal.resolve.model.FactLookupModel.Peer;
import dev.suil.internal.resolve.model.FactLookupModel.Query;
import dev.suil.internal.resolve.model.FactLookupModel.Saved;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.data.NothingFound;
import dev.suil.internal.support.problem.Problems;
import dev.suil.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Compares lookups of facts with {@link FactLookupModel}. The nodes of a case share their results, as in a run. */
final class FactLookupModelTest {

    record Case(List<Peer> peers, Query query) {

        Lookups lookups() {
            List<Seen> nodes = peers.stream().map(peer -> new Seen(peer, query)).toList();
            return Lookups.ofWorkspace(() -> nodes, field -> false);
        }

        LookupMarker marker() {
            return new LookupMarker(
                    Bridge.path(query.direct() ? query.fact() : "own"),
                    "*",
                    null,
                    query.v4() ? Ip.V4 : Ip.ANY,
                    Bridge.format(query.format()),
                    query.self(),
                    query.one(),
                    Bridge.origin(FactLookupModel.LOOKUP_LINE),
                    query.site().isEmpty() ? Map.of() : Map.of("site", query.site()),
                    query.optional(),
                    query.direct());
        }
    }

    @Provide
    Arbitrary<Case> cases() {
        return Dice.cases(dice -> {
            Saved usual = dice.pick(List.of(Saved.VALUE, Saved.NO_VALUE, Saved.NO_MODULE, Saved.NEVER_READ));
            List<Peer> peers = IntStream.rangeClosed(1, 1 + dice.below(9))
                    .mapToObj(number -> new Peer(
                            number,
                            dice.pick(List.of(List.of(), List.of("live"), List.of("test"), List.of("live", "test"))),
                            dice.pick("north", "south"),
                            dice.oneIn(4) ? dice.pick(List.of(Saved.values())) : usual,
                            !dice.oneIn(6)))
                    .toList();
            return new Case(
                    peers,
                    new Query(
                            dice.oneIn(10) ? "deployment" : "web",
                            dice.pick("host.address", "vpn.address"),
                            dice.oneIn(2),
                            dice.pick("", "north"),
                            dice.pick(List.of(Self.values())),
                            dice.oneIn(2),
                            dice.pick("", "{value}:80", "{node}"),
                            dice.oneIn(3),
                            dice.oneIn(3)));
        });
    }

    @Property
    void listHasTheValuesAndProblemsOfTheModel(@ForAll("cases") Case given) {
        Lookups shared = given.lookups();
        Query query = given.query();
        for (Peer asking : given.peers()) {
            FactLookupModel model = new FactLookupModel(given.peers(), query, asking);
            List<String> values = model.sources().stream().map(model::value).toList();
            Problems problems = new Problems();
            Expansion expansion = new Expansion(shared, asking.name(), problems);

            Value list = expansion.expand(
                    Contents.list(List.of(given.marker()), Bridge.origin(1)), KeyPath.of(query.path()));

            assertEquals(
                    values, Contents.items(list).stream().map(Object::toString).toList(), asking.name());
            assertEquals(values.isEmpty() && query.optional(), NothingFound.is(list));
            Bridge.assertProblems(problems.list(), model.mistakes);
            expansion.found().forEach(found -> assertRecord(found, model, query));
            assertEquals(
                    model.excluded,
                    given.peers().stream()
                            .filter(peer -> shared.excludes(given.marker(), asking.name(), peer.name()))
                            .toList());
        }
    }

    @Property
    void lookupOutsideAListIsAListUnlessItAsksForOneValue(@ForAll("cases") Case given) {
        Query query = given.query();
        Peer asking = given.peers().get(0);
        FactLookupModel model = new FactLookupModel(given.peers(), query, asking);
        List<Peer> sources = model.sources();
        List<String> values = sources.stream().map(model::value).toList();

        Value value = new Expansion(given.lookups(), asking.name(), new Problems())
                .expand(given.marker(), KeyPath.of(query.path()));

        assertEquals(values.isEmpty() && query.optional(), NothingFound.is(value));
        assertEquals(query.one() && (query.optional() || !values.isEmpty()), value instanceof Scalar);
        if (query.one() && !values.isEmpty()) {
            boolean open = sources.stream().anyMatch(Peer::unknown) && (values.size() > 1 || query.optional());
            assertEquals(
                    open ? "<" + String.join(" or ", values).replaceAll("[<>]", "") + ">" : values.get(0),
                    value.toString());
        }
    }

    private static void assertRecord(NodeLookup found, FactLookupModel model, Query query) {
        assertEquals(
                model.read.stream().map(Peer::name).toList(),
                found.facts().stream().map(SuppliedFact::node).toList());
        assertEquals(model.read.stream().anyMatch(Peer::unknown), found.isIncomplete());
        boolean several = model.read.stream().filter(Peer::supplies).count() > 1;
        assertEquals(
                several && query.one() && query.direct() && query.fact().startsWith("host."),
                !found.ambiguous("any").isEmpty());
    }

    private record Seen(Peer peer, Query query) implements SeenNode {

        @Override
        public String name() {
            return peer.name();
        }

        @Override
        public String role() {
            return "web";
        }

        @Override
        public Entries<Written> data() {
            Origin line = Bridge.origin(peer.number());
            LookupMarker own = new LookupMarker(
                    Bridge.path(query.fact()),
                    "*",
                    null,
                    Ip.ANY,
                    null,
                    Self.ONLY,
                    false,
                    line,
                    Map.of(),
                    peer.optional(),
                    true);
            return new ArrayEntries.Builder<Written>().add("own", line, own).build();
        }

        @Override
        public boolean provisional() {
            return false;
        }

        @Override
        public List<Problem> problems(KeyPath field) {
            return List.of();
        }

        @Override
        public Environments environments() {
            return new Environments(peer.environments());
        }

        @Override
        public boolean mayHave(Map<String, String> labels) {
            return labels.getOrDefault("site", peer.site()).equals(peer.site());
        }

        @Override
        public Optional<SuppliedFact> fact(KeyPath path) {
            return switch (peer.saved()) {
                case NO_MODULE -> Optional.empty();
                case NO_VALUE -> saved(path, State.KNOWN, null);
                case VALUE, RANGE, QUOTE ->
                    saved(path, State.KNOWN, Scalar.text(peer.text(), Bridge.origin(peer.number())));
                case NEVER_READ, LOST, SECRET, UNDECLARED ->
                    saved(path, State.valueOf(peer.saved().name()), null);
            };
        }

        private Optional<SuppliedFact> saved(KeyPath path, State state, Value value) {
            return Optional.of(
                    new SuppliedFact(name(), path, state, value, Instant.EPOCH, Origin.file("facts/" + name())));
        }
    }
}
