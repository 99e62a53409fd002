package dev.suil.internal.state.prune;

import dev.suil.resource.Facts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the access that pruning has ended, and that the data would give again. */
public final class EndedAccess {

    private final Ledger ledger;
    private final Claims claims;
    private final Circumstances run;

    EndedAccess(Ledger ledger, Claims claims, Circumstances run) {
        this.ledger = ledger;
        this.claims = claims;
        this.run = run;
    }

    /** The names of what an apply would open again. */
    public List<String> reopened(Facts facts) {
        return Stream.concat(closed(facts), removed(facts)).toList();
    }

    private Stream<String> closed(Facts facts) {
        return ledger.holdings().stream()
                .filter(holding -> claims.tracked().containsKey(holding.key()))
                .filter(holding -> holding.beginning() == Holding.Beginning.CREATED)
                .flatMap(holding -> Leftovers.known(
                        Removables.of(holding.removal(), run.host()),
                        thing -> thing.givesAccess() && thing.exists(facts) && !thing.givesAccess(facts)
                                ? Stream.of(holding.name())
                                : Stream.empty()));
    }

    /** The host forgets a removed key. But if the checkout is only an earlier state, a missing one cannot be new. */
    private Stream<String> removed(Facts facts) {

        Set<String> held = new HashSet<>();
        for (Holding holding : ledger.holdings()) {

            held.add(holding.key());
        }
        if (!run.checkout().isOutdated(ledger.latest().getOrDefault(run.workspace(), ""), ledger.knownRevisions())) {
            return Stream.empty();
        }
        return claims.tracked().values().stream()
                .filter(claim -> claim.module().touched() && !held.contains(claim.key()))
                .flatMap(claim -> Leftovers.known(
                        Removables.of(claim.removal(), run.host()),
                        thing -> (claim.removal().access() || thing.givesAccess())
                                        && (thing.note(facts).isEmpty() || !thing.exists(facts))
                                ? Stream.of(claim.name())
                                : Stream.empty()));
    }
}
