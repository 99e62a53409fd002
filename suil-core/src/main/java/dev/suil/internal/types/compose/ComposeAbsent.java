package dev.suil.internal.types.compose;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.base.Parts;
import dev.suil.internal.types.compose.ComposeState.Applied;
import dev.suil.internal.types.compose.ComposeState.Engine;
import dev.suil.internal.types.file.FileResource;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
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
    public Plan plan(Facts facts, boolean force) {
        return new Parts(facts, force)
                .add("", withoutContainers(facts, force))
                .add("compose.yaml", file())
                .plan();
    }

    Plan withoutContainers(Facts facts, boolean force) {
        ComposeState state = facts.get(project.state());
        boolean data = !state.data().isEmpty();
        List<Change> changes = new ArrayList<>();
        state.present().forEach(service -> changes.add(new Change.Attribute(service, "present", "absent")));
        if (!data && !state.secrets().isEmpty()) {
            changes.add(new Change.Attribute("secrets", "present", "absent"));
        }
        if (changes.isEmpty() && !state.applied().settings().isEmpty()) {
            changes.add(new Change.Attribute("containers", "present", "absent"));
        }
        if (changes.isEmpty() && !force) {
            return Plan.nothing();
        }
        Operation remove = project.operation(
                Messages.text("ComposeAbsent.remove", project.name()),
                ComposeSettings.NONE,
                Bundled.script(ComposeAbsent.class, "compose-remove.sh"));
        Engine engine = new Engine(state.engine().name(), data, state.engine().runs());
        ComposeState then =
                new ComposeState(engine, Applied.NOTHING, Map.of(), state.data(), data ? state.secrets() : List.of());
        return new Plan(changes, List.of(remove), Map.of(project.state(), then));
    }

    private FileResource file() {
        return FileResource.absent(project.file());
    }
}
