package dev.suil.internal.state.prune;

import dev.suil.internal.declared.Desired;
import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.Step;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.edit.EditRemoval;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.plan.StepInfo;
import dev.suil.resource.Access;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.PlanException;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import dev.suil.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The resource that prunes one leftover. Its plan shows no content, because a leftover may hold a secret. */
public record Removing(LedgerEntry holding, Removable thing, Past past) implements BuiltInResource {

    public static final String TYPE = Step.LEFTOVER;

    public static boolean is(Desired.Item item) {
        return item.applied() instanceof Removing;
    }

    /** The type of a resource; for a removal, that of the resource that made its thing. */
    public static String typeOf(Resource resource) {
        return resource instanceof Removing removal
                ? removal.holding.resource().split(" ", 2)[0]
                : resource.id().type();
    }

    @Override
    public ResourceId id() {
        return new ResourceId(TYPE, holding.name());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Removables.reads(thing);
    }

    @Override
    public Footprint footprint() {
        return thing.footprint().shared();
    }

    /** Empty if the thing is gone. */
    Optional<Verdict> verdict(Facts facts) {
        try {
            return thing.note(facts)
                    .filter(note -> thing.exists(facts))
                    .map(note -> note.equals(past.found()) ? Verdict.DONE : thing.prune(past, facts));
        } catch (PlanException | ResourceType.BadResource e) {
            return Optional.of(Verdict.keep(String.valueOf(e.getMessage())));
        }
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
        return endsAccess() ? shown.withRisk(Message.of("Removing.accessEnds", holding.name())) : shown;
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        List<AccessChange> known = thing.access(facts, work);
        boolean unnamed =
                known.isEmpty() && endsAccess() && !(thing instanceof FileRemoval || thing instanceof EditRemoval);
        return unnamed ? List.of(AccessChange.of(StepInfo.Effect.ENDS, Access.Way.RIGHT, "", holding.name())) : known;
    }

    public boolean endsAccess() {
        return holding.removal().access() || thing.givesAccess();
    }
}
