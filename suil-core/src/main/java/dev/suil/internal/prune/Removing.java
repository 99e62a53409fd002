package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.state.ledger.ResolvedPaths;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Way;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.edit.EditRemoval;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.Originals;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Account;
import dev.suil.internal.types.removal.Grant;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.SetAside;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.AnsibleEntry;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The resource that prunes one leftover. Its plan shows no content, because a leftover may hold a secret. */
public record Removing(LedgerEntry entry, Removable removable, Past past) implements PredictedAccess.Source {

    public static final String TYPE = PlannedResource.LEFTOVER;

    public static boolean is(Desired.Item item) {
        return item.applied() instanceof Removing;
    }

    /** The type of a resource; for a removal, that of the resource that made its object. */
    public static String typeOf(Resource resource) {
        return resource instanceof Removing removal
                ? removal.entry.resource().split(" ", 2)[0]
                : resource.id().type();
    }

    @Override
    public ResourceId id() {
        return new ResourceId(TYPE, entry.name());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = Removables.reads(removable);
        reads.addAll(readsOfResolved(entry));
        return reads;
    }

    /** The facts about the files that suil has changed through a link. */
    static Set<Fact<?, ?>> readsOfResolved(LedgerEntry entry) {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        entry.resolved().all().forEach(path -> reads.addAll(List.of(FilesSource.attributes(path), Originals.of(path))));
        return reads;
    }

    @Override
    public Footprint footprint() {
        return removable.footprint().shared();
    }

    /** Empty if the object is gone. */
    Optional<Verdict> verdict(Facts facts) {
        try {
            return removable
                    .note(facts)
                    .filter(note -> removable.exists(facts))
                    .map(note -> note.equals(past.found()) ? Verdict.DONE : prune(facts));
        } catch (PlanException | ResourceType.BadResource e) {
            return Optional.of(Verdict.unproven(String.valueOf(e.getMessage())));
        }
    }

    private Verdict prune(Facts facts) {
        ResolvedPaths resolved = entry.resolved();
        if (resolved.isOther(ResolvedPaths.now(entry.removal(), removable, facts), facts)) {
            return Verdict.keep(Messages.text("Removing.otherFile", resolved.last()));
        }
        // The original under the declared path is that of the first file, and may be the only one.
        Verdict verdict = removable.prune(past, facts);
        Fact<String, Originals.Original> declared =
                Originals.of(ResolvedPaths.pathOf(entry.removal()).orElse(""));
        Fact<String, Originals.Original> real = Originals.of(resolved.last());
        return verdict.changes() || resolved.last().isEmpty() || !facts.has(real)
                ? verdict
                : removable.prune(
                        past, facts.with(Map.of(declared, facts.get(real).from(resolved.last()))));
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Work plan = verdict(facts).orElse(Verdict.DONE).plan();
        if (plan.operations().isEmpty()) {
            return Work.nothing();
        }
        List<StepChange> changes = plan.changes().stream()
                .map(change -> change.content() != null
                        ? StepChange.of(
                                StepChange.Aspect.CONTENT,
                                change.what(),
                                Message.of("Removing.with"),
                                Message.of("Removing.without"))
                        : change)
                .toList();
        Work shown = new Work(changes, plan.operations(), plan.predicted(), plan.unforeseen(), plan.risks());
        if (retiresFound()) {
            shown = removable instanceof FileRemoval file ? SetAside.before(shown, file.path()) : shown;
            shown = removable instanceof FileRemoval || removable instanceof AnsibleEntry
                    ? shown.withRisk(Message.of("Removing.found", entry.name()))
                    : shown;
        }
        return endsAccess() ? shown.withRisk(Message.of("Removing.accessEnds", entry.name())) : shown;
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        List<AccessChange> known = removable.access(facts, work);
        boolean unnamed = known.isEmpty()
                && endsAccess()
                && !(removable instanceof FileRemoval || removable instanceof EditRemoval);
        if (!unnamed) {
            return known;
        }
        boolean partly = !(removable instanceof Account)
                && removable instanceof Grant
                && verdict(facts).map(Verdict::stays).isPresent();
        return List.of(
                partly
                        ? AccessChange.of(
                                AccessChange.Effect.CHANGES,
                                Way.RIGHT,
                                "",
                                Messages.text("Removing.partly", entry.name()))
                        : AccessChange.of(AccessChange.Effect.ENDS, Way.RIGHT, "", entry.name()));
    }

    /** Whether it removes a part of a service that the host had before suil; see {@link FoundServices}. */
    boolean retiresFound() {
        return past.created() && entry.provenance() != LedgerEntry.Provenance.CREATED;
    }

    public boolean endsAccess() {
        return entry.removal().access() || removable.givesAccess();
    }
}
