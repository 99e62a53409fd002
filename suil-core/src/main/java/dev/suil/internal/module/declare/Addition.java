package dev.suil.internal.module.declare;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Decorator;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A further declaration of an object, with an id of its own, such as {@code user ann (docker)}. */
record Addition(Resource resource, ResourceId id) implements Decorator, KeepsInUse, UnreadableFields.Source {

    @Override
    public Set<Fact<?, ?>> reads() {
        return resource.reads();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return BuiltInResource.workOf(resource, facts, force);
    }

    @Override
    public List<Need> needs() {
        return resource.needs();
    }

    @Override
    public Resource around(Resource other) {
        return new Addition(other, id);
    }

    @Override
    public List<String> warnings(Facts facts) {
        return resource instanceof Warns own ? own.warnings(facts) : List.of();
    }

    @Override
    public Set<String> uses() {
        return KeepsInUse.usesOf(adapted());
    }

    @Override
    public Resource creatingWith(Attributes later) {
        return new Addition(AdaptsToOthers.creatingWith(resource, later), id);
    }

    @Override
    public Optional<UnreadableFields> unreadableFields() {
        return UnreadableFields.of(resource);
    }
}
