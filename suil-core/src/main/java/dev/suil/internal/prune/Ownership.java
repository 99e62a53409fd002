package dev.suil.internal.prune;

import dev.suil.internal.state.ledger.Applied;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.RecordedFields;
import dev.suil.internal.support.text.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Tells the objects of this workspace from those of others on the same host. */
public record Ownership(Circumstances run) {

    /** Stands for a workspace without a name among those that share an object. Hosts store it. */
    static final String UNNAMED = "(without a name)";

    /** Whether another workspace may have applied it last. */
    public boolean isOfOther(LedgerEntry entry) {
        return isOfOtherName(entry) || isUnproven(entry);
    }

    /** Whether a workspace with another name applied it last. */
    boolean isOfOtherName(LedgerEntry entry) {
        String workspace = entry.applied().workspace();
        return !workspace.isEmpty() && !workspace.equals(run.workspace());
    }

    /** Whether it was applied without a name, and neither the commits nor the records of this workspace show that. */
    boolean isUnproven(LedgerEntry entry) {
        Applied applied = entry.applied();
        if (!applied.workspace().isEmpty() || applied.node().isEmpty()) {
            return false;
        } else if (!applied.revisions().isEmpty()) {
            return !run.checkout().hasApplied(applied.revisions());
        }
        return !run.records().show(applied, entry.resource());
    }

    /**
     * The risks of the declared resources that another workspace has applied with other fields, by their ids.
     *
     * @param hasUnnamed whether the host shows another workspace without a name. Otherwise it may be a copy of this one
     */
    Map<String, Message> contested(Ledger ledger, Claims claims, boolean hasUnnamed) {
        Map<String, Message> risks = new HashMap<>();
        for (LedgerEntry entry : ledger.entries()) {
            Claims.Tracked claim = claims.tracked().get(entry.key());
            if (claim != null
                    && !entry.leftover()
                    && (isOfOtherName(entry) || hasUnnamed && isUnproven(entry))
                    && !(claim.removal().equals(entry.removal())
                            && Objects.equals(RecordedFields.of(claim.item()), entry.fields()))) {
                String other = isOfOtherName(entry) ? entry.applied().workspace() : UNNAMED;
                risks.put(claim.item().id().toString(), Message.of("Ownership.contested", other));
            }
        }
        return risks;
    }

    /** Whether a workspace without a name has applied a module that this one lacks. */
    boolean hasStranger(Ledger ledger, Set<String> modules) {
        return ledger.entries().stream()
                .anyMatch(entry ->
                        !entry.leftover() && !modules.contains(entry.applied().module()) && isUnproven(entry));
    }
}
