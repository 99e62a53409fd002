package dev.suil.internal.types.removal;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.Optional;
import java.util.Set;

/** An object that suil can neither see nor remove. */
public record Untouchable(String why, boolean givesAccess) implements Removable {

    public Untouchable(String why) {
        this(why, false);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of();
    }

    @Override
    public Optional<String> note(Facts facts) {
        throw new PlanException(why);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        return Verdict.keep(why);
    }

    @Override
    public Footprint footprint() {
        return Footprint.NONE;
    }
}
