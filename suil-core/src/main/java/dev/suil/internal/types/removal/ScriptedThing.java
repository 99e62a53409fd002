package dev.suil.internal.types.removal;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.CommandCheck;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A thing that a type's own shell functions find and remove. */
public record ScriptedThing(String code, List<String> arguments) implements Removable {

    private String call(String function) {
        return code + "\n" + function + " " + Sh.words(arguments) + "\n";
    }

    private Fact<CommandCheck, Boolean> exists() {
        return new Fact<>(
                CommandChecks.INSTANCE, new CommandCheck.Succeeds(new Command(List.of(call("exists")), true), null));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(exists());
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(exists()) ? Optional.of("exists") : Optional.empty();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (!past.created()) {
            return Verdict.DONE;
        }
        return Verdict.remove(new Plan(
                List.of(new Change.Attribute("exists", "true", "false")),
                List.of(Operation.of(Messages.text("Operation.remove", name()), call("remove"))),
                Map.of(exists(), false),
                true));
    }

    private String name() {
        return String.join(" ", arguments);
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.of("removal of", name()));
    }
}
