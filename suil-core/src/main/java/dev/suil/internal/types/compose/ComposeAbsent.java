package dev.suil.internal.types.compose;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepChange.Aspect;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.compose.ComposeState.Applied;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Parts;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An application that must not run. Its data stays, and so do its secrets as long as there is data. */
public record ComposeAbsent(ComposeProject project) implements BuiltInResource {

    @Override
    public ResourceId id() {
        return new ResourceId("compose", project.name());
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(file().reads());
        reads.add(project.state());
        return reads;
    }

    @Override
    public Footprint footprint() {
        return containers().and(file().footprint()).and(Claim.thing("compose", project.name(), Removal.CLEARED));
    }

    /** What {@link #withoutContainers} changes. */
    Footprint containers() {
        return Footprint.of(
                        Claim.path(project.control()),
                        Claim.path(project.unitFile()),
                        Claim.unit(project.unit()),
                        project.containers())
                .removed(Removal.NONE);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return new Parts(facts, force)
                .add("", withoutContainers(facts, force))
                .add("compose.yaml", file())
                .plan();
    }

    Work withoutContainers(Facts facts, boolean force) {
        ComposeState state = facts.get(project.state());
        boolean data = !state.data().isEmpty();
        List<StepChange> changes = new ArrayList<>();
        state.present().forEach(service -> changes.add(StepChange.of(Aspect.REMOVAL, service, "present", "absent")));
        if (!data && !state.secrets().isEmpty()) {
            changes.add(StepChange.of(Aspect.REMOVAL, "secrets", "present", "absent"));
        }
        if (changes.isEmpty() && !state.applied().settings().isEmpty()) {
            changes.add(StepChange.of(Aspect.REMOVAL, "containers", "present", "absent"));
        }
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        Operation remove = project.operation(
                Messages.text("ComposeAbsent.remove", project.name()),
                ComposeSettings.NONE,
                Bundled.script(ComposeAbsent.class, "compose-remove.sh"));
        Engine engine = new Engine(state.engine().name(), data, state.engine().runs());
        ComposeState then =
                new ComposeState(engine, Applied.NOTHING, Map.of(), state.data(), data ? state.secrets() : List.of());
        return new Work(changes, List.of(remove), Map.of(project.state(), then));
    }

    private FileResource file() {
        return FileResource.absent(project.file());
    }
}
