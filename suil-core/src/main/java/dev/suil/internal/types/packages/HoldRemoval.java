package dev.suil.internal.types.packages;

import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.Optional;
import java.util.Set;

/** Releases the hold of a package that is still declared, so that it gets updates again. */
public record HoldRemoval(PackageRemoval held) implements Removable {

    public static final String KIND = "hold";

    /** An item with {@code hold: no} releases the package itself. */
    static Claim claim(String name, boolean holds) {
        return Claim.thing(
                "hold of", Claim.packageNamed(name).toString(), holds ? Removal.of(KIND, name) : Removal.NONE);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return held.reads();
    }

    @Override
    public Optional<String> note(Facts facts) {
        return held.note(facts).filter("held"::equals);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        return Verdict.remove(held.released(facts));
    }

    @Override
    public Optional<Claim> fieldOf() {
        return Optional.of(Claim.packageNamed(held.name()));
    }

    @Override
    public Footprint footprint() {
        return held.footprint();
    }
}
