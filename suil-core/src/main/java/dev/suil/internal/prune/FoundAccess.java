package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides on access that has left the data, and that the host had before suil. With {@code deployment.adopt_access} it
 * is pruned like suil's own. What stays gets a reason that says how to end it.
 */
record FoundAccess(Circumstances run, PruneGuards guards, List<Desired> desired) {

    private static final int NAMED = 3;

    /** Whether the object may be such access, or have some. */
    static boolean concerns(LedgerEntry entry, Removable removable) {
        return entry.provenance() != LedgerEntry.Provenance.CREATED
                && removable instanceof Grant
                && removable.givesAccess()
                && !(removable instanceof Account && entry.found().equals(Account.CLOSED));
    }

    /**
     * Found access is judged after the removals that may end it anyway, rights after a password, and an account last.
     * Without adoption, what suil has changed keeps its place, which saved plans rely on.
     */
    int rank(Unclaimed candidate) {
        LedgerEntry entry = candidate.entry();
        if (!concerns(entry, candidate.removable())) {
            return 0;
        } else if (candidate.removable() instanceof Account) {
            return 3;
        } else if (entry.provenance() != LedgerEntry.Provenance.FOUND && !run.adoptsAccess()) {
            return 0;
        }
        return entry.removal().kind().endsWith("password") ? 1 : 2;
    }

    /** Whether it left the data while suil did not adopt. The team may have meant to keep it, so it needs consent. */
    static boolean leftUnadopted(LedgerEntry entry) {
        return entry.leftover() && !entry.applied().adopted();
    }

    /** Whether the run treats it as access that suil gave. */
    boolean adopts(Unclaimed candidate, Facts facts) {
        try {
            return run.adoptsAccess()
                    && isKnown(candidate, facts)
                    && candidate.removable() instanceof Grant grant
                    && grant.isAdoptable(facts);
        } catch (PlanException | FactException e) {
            return false;
        }
    }

    private boolean isKnown(Unclaimed candidate, Facts facts) {
        return concerns(candidate.entry(), candidate.removable())
                && candidate.reads().stream().allMatch(facts::has)
                && guards.obstacle(candidate.adopted(), facts).isEmpty();
    }

    /**
     * Gives a leftover that the run does not adopt the reason why its found access stays.
     *
     * @param facts as the removals of this run leave them
     */
    Leftover explained(Leftover leftover, Unclaimed candidate, Past past, Facts facts) {
        boolean unknown = candidate.entry().provenance() == LedgerEntry.Provenance.UNKNOWN;
        if (leftover.verdict().stays() == null
                || leftover.waits()
                || !(candidate.removable() instanceof Grant grant)
                || unknown && (!run.adoptsAccess() || grant instanceof Account)
                || !isKnown(candidate, facts)) {
            return leftover;
        }
        try {
            Facts then = facts.with(leftover.verdict().plan().predicted());
            if (grant instanceof Account account) {
                return ofAccount(leftover, account, then);
            } else if (grant.isAdoptable(then)) {
                return ofGrant(leftover, candidate, grant, past, then);
            }
            List<String> items = grant.endedBy(then);
            return items.isEmpty()
                    ? leftover
                    : leftover.staying(withItems(Messages.text("FoundAccess.found"), items), false);
        } catch (PlanException | FactException e) {
            return leftover;
        }
    }

    private Leftover ofGrant(Leftover leftover, Unclaimed candidate, Grant grant, Past past, Facts facts) {
        Verdict adopted = new Removing(candidate.entry(), grant, past.withNothingFound())
                .verdict(facts)
                .orElse(Verdict.DONE);
        if (!adopted.changes()) {
            String why = adopted.stays();
            return why == null ? leftover : leftover.staying(why, false);
        }
        String found = withItems(Messages.text("FoundAccess.found"), grant.endedBy(facts));
        return leftover.staying(run.adoptsAccess() ? found : Messages.text("FoundAccess.notAdopted", found), false);
    }

    private Leftover ofAccount(Leftover leftover, Account account, Facts facts) {
        List<String> logins = account.logins(facts);
        if (logins.isEmpty()) {
            String why = Messages.text("FoundAccess.noLogin");
            return new Leftover(leftover.entry(), account, Verdict.keep(why), false, false, why);
        }
        String keeps = Messages.text("FoundAccess.logins", String.join(", ", logins));
        List<String> items = account.endedBy(facts);
        if (items.isEmpty()) {
            return leftover.staying(keeps, false);
        }
        String users = needing(account, leftover.entry().key());
        return leftover.staying(
                users.isEmpty()
                        ? Messages.text("FoundAccess.accountEndedBy", keeps, String.join(" and ", items))
                        : Messages.text("FoundAccess.needed", keeps, users),
                false);
    }

    /** The declared resources that need the account. */
    private String needing(Account account, String key) {
        return desired.stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> KeepsInUse.usesOf(item.declared().resource()).contains(key)
                        || account.need().isPresent()
                                && item.declared().resource().needs().stream()
                                        .anyMatch(need -> need.reads()
                                                .contains(account.need().get())))
                .map(item -> item.id().toString())
                .limit(NAMED)
                .collect(Collectors.joining(", "));
    }

    private static String withItems(String why, List<String> items) {
        return items.isEmpty() ? why : Messages.text("FoundAccess.endedBy", why, String.join(" and ", items));
    }
}
