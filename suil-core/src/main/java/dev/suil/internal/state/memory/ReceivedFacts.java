package dev.suil.internal.state.memory;

import dev.suil.Node;
import dev.suil.Run;
import dev.suil.data.Origin;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.lookup.FactHistory;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Compares the facts that a node looks up with those that its host got earlier, maybe from another clone.
 *
 * @param stored for each {@code MODULE NODE FACT}: when the value was read, its digest, and a third word until an
 *     apply of it has succeeded
 * @param acceptsLoss whether the run may remove a value that its source no longer has
 */
public record ReceivedFacts(ResolvedNode node, Map<String, String> stored, boolean acceptsLoss) {

    public static ReceivedFacts of(Run run, Node node, HostMemory memory) {
        return new ReceivedFacts(ResolvedNode.of(node), memory.received(), run.scope() == Run.Scope.RUN);
    }

    private record Receipt(Instant read, String digest, boolean applied) {

        static Receipt of(SuppliedFact fact, boolean applied) {
            return new Receipt(
                    fact.read(), Bytes.of(String.join("\n", fact.texts())).sha256(), applied);
        }

        boolean supersedes(SuppliedFact fact) {
            return !isOf(fact) && read.isAfter(fact.read());
        }

        boolean isOf(SuppliedFact fact) {
            return digest.equals(of(fact, applied).digest);
        }

        String text() {
            return read + " " + digest + (applied ? "" : " started");
        }
    }

    private static String key(NodeLookup lookup, SuppliedFact fact) {
        return lookup.path().segments().get(0) + " " + fact.node() + " " + fact.path();
    }

    private Optional<Receipt> receipt(NodeLookup lookup, SuppliedFact fact) {
        String[] words = stored.getOrDefault(key(lookup, fact), "").split(" ", 3);
        return words.length < 2
                ? Optional.empty()
                : Optional.of(new Receipt(FactHistory.time(words[0]), words[1], words.length == 2));
    }

    /** Whether the host has not got this value yet. */
    public boolean isNew(NodeLookup lookup, SuppliedFact fact) {
        return fact.value() != null
                && receipt(lookup, fact)
                        .filter(got -> got.applied() && got.isOf(fact))
                        .isEmpty();
    }

    /** Why the host must keep the value that it has. */
    public Optional<Problem> refusal(NodeLookup lookup, SuppliedFact fact) {
        Receipt got = receipt(lookup, fact).orElse(null);
        Origin place = lookup.marker().origin();
        Problem problem = null;
        if (got != null && got.supersedes(fact)) {
            problem = Problem.of(
                            ProblemCode.LOOKUP_UNKNOWN,
                            place,
                            Messages.text("ReceivedFacts.older", fact.path(), fact.node(), got.read()))
                    .withHint(Messages.text("ReceivedFacts.olderHint", fact.node()));
        } else if (got != null && fact.value() == null && !acceptsLoss) {
            problem = Problem.of(
                            ProblemCode.LOOKUP_NARROWED,
                            place,
                            Messages.text("ReceivedFacts.lost", fact.path(), fact.node()))
                    .withHint(Messages.text("ReceivedFacts.lostHint", fact.node(), node.name()));
        }
        return Optional.ofNullable(problem).map(one -> one.withNode(node.name()).withPath(lookup.path()));
    }

    /**
     * What the host is to store.
     *
     * @param touched tests whether the run applies a module
     * @param applied false before the first change, true after the apply has succeeded
     */
    public Map<String, String> toStore(Predicate<String> touched, boolean applied) {
        Map<String, String> next = new TreeMap<>(stored);
        if (applied && !next.isEmpty()) {
            next.keySet().removeIf(key -> touched.test(key.split(" ", 2)[0]));
        }
        for (NodeLookup lookup : node.lookups()) {
            for (SuppliedFact fact :
                    touched.test(lookup.path().segments().get(0)) ? lookup.facts() : List.<SuppliedFact>of()) {
                Receipt got = receipt(lookup, fact).orElse(null);
                if (got != null && (got.supersedes(fact) || fact.value() == null && !acceptsLoss)) {
                    next.put(key(lookup, fact), got.text());
                } else if (got != null && got.isOf(fact)) {
                    // The first time stays, so that a run with nothing to do writes nothing.
                    next.put(key(lookup, fact), new Receipt(got.read(), got.digest(), applied || got.applied()).text());
                } else if (fact.value() != null) {
                    next.put(key(lookup, fact), Receipt.of(fact, applied).text());
                }
            }
        }
        return next;
    }
}
