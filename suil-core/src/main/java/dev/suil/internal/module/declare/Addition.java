package dev.suil.internal.module.declare;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.UnreadableFields;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.contract.Wrapper;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A further declaration of an object, with an id of its own, such as {@code user ann (docker)}. */
record Addition(Resource resource, ResourceId id)
        implements AdaptsToOthers, KeepsInUse, UnreadableFields.Source, Warns, Wrapper {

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
    public Footprint footprint() {
        return resource.footprint();
    }

    @Override
    public List<String> notifies() {
        return resource.notifies();
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return new Addition(AdaptsToOthers.among(resource, asked), id);
    }

    @Override
    public Resource sparing(Set<String> paths) {
        return new Addition(AdaptsToOthers.sparing(resource, paths), id);
    }

    @Override
    public Resource skipping(List<PathAttributes> below) {
        return new Addition(AdaptsToOthers.skipping(resource, below), id);
    }

    @Override
    public Resource confidential() {
        return new Addition(Confidential.of(resource), id);
    }

    @Override
    public List<String> warnings(Facts facts) {
        return resource instanceof Warns own ? own.warnings(facts) : List.of();
    }

    @Override
    public List<Message> risks() {
        return Warns.risksOf(resource);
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

    @Override
    public Resource adapting(UnaryOperator<Resource> change) {
        return new Addition(Wrapper.adapting(resource, change), id);
    }

    @Override
    public Resource adapted() {
        return BuiltInResource.innermost(resource);
    }
}
