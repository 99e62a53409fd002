package dev.suil.internal.types.compose;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes the containers of an application. It stays listed as long as its volumes exist. */
public record ComposeRemoval(ComposeProject project) implements Removable {

    private static final String CONTAINERS = "containers";

    /** @param arguments the name, the folder and the engine */
    public static ComposeRemoval of(List<String> arguments) {
        if (!ComposeProject.NAME.matcher(arguments.get(0)).matches()
                || !arguments.get(2).matches("docker|podman|")) {
            throw new IllegalArgumentException(arguments.get(0));
        }
        return new ComposeRemoval(
                new ComposeProject(arguments.get(0), Check.pathBelowRoot(arguments.get(1)), arguments.get(2)));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(project.state());
    }

    @Override
    public Optional<String> note(Facts facts) {
        ComposeState state = facts.get(project.state());
        if (!state.present().isEmpty() || !state.applied().settings().isEmpty()) {
            return Optional.of(CONTAINERS);
        }
        return state.data().isEmpty() && state.secrets().isEmpty() ? Optional.empty() : Optional.of("data");
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        if (CONTAINERS.equals(past.found())) {
            return Verdict.keep(Messages.text("ComposeRemoval.found"));
        }
        List<String> data = facts.get(project.state()).data();
        Work plan = new ComposeAbsent(project).withoutContainers(facts, false);
        return new Verdict(
                facts.get(project.state()).present().isEmpty()
                        ? plan
                        : plan.withRisk(Message.of("UnitRemoval.risk", project.unit())),
                data.isEmpty() ? null : Messages.text("ComposeRemoval.data", String.join(", ", data)));
    }

    @Override
    public Footprint footprint() {
        return new ComposeAbsent(project).containers();
    }

    @Override
    public boolean staysListed() {
        return true;
    }

    @Override
    public boolean serves() {
        return true;
    }
}
