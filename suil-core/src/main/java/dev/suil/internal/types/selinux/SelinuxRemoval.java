package dev.suil.internal.types.selinux;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.selinux.SelinuxStates.State;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Gives a setting of SELinux the value that suil found, or deletes it, unless it has been changed since. */
public final class SelinuxRemoval implements Removable {

    private final SelinuxSetting declared;

    /** @param arguments the kind, name, variant and value */
    public SelinuxRemoval(List<String> arguments) {
        SelinuxKey key = new SelinuxKey(arguments.get(0), arguments.get(1), arguments.get(2));
        declared = new SelinuxSetting(key, arguments.get(3));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return declared.reads();
    }

    @Override
    public Optional<String> note(Facts facts) {
        State is = facts.get(declared.fact());
        String value = !declared.isBoolean() ? is.local() : is.stored().isEmpty() ? is.now() : is.stored();
        return Optional.of(value).filter(text -> !text.isEmpty());
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        State is = facts.get(declared.fact());
        String found = Objects.requireNonNullElse(past.found(), "");
        if (!is.local().equals(declared.value())) {
            return Verdict.DONE;
        } else if (declared.isBoolean() && found.isEmpty()) {
            return Verdict.keep(Messages.text("SelinuxRemoval.unknownValue"));
        } else if (!is.tools()) {
            throw new PlanException(declared.needs().get(0).missing());
        }
        return Verdict.remove(new SelinuxSetting(declared.key(), found).plan(is, declared.fact(), false));
    }

    @Override
    public Footprint footprint() {
        return declared.footprint();
    }
}
