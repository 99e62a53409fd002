package dev.suil.internal.types.contract;

import dev.suil.internal.support.text.Message;
import dev.suil.resource.Fact;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A wrapper that passes each adaptation on to its resource, and stays around the result. */
public interface Decorator extends AdaptsToOthers, Warns, Wrapper {

    /** The resource directly inside it. */
    Resource resource();

    /** Returns a copy with {@code other} in place of {@link #resource}. */
    Resource around(Resource other);

    @Override
    default Footprint footprint() {
        return resource().footprint();
    }

    @Override
    default List<String> notifies() {
        return resource().notifies();
    }

    @Override
    default List<Message> risks() {
        return Warns.risksOf(resource());
    }

    @Override
    default Resource among(Set<Fact<?, ?>> asked) {
        return around(AdaptsToOthers.among(resource(), asked));
    }

    @Override
    default Resource sparing(Set<String> paths) {
        return around(AdaptsToOthers.sparing(resource(), paths));
    }

    @Override
    default Resource skipping(List<PathAttributes> below) {
        return around(AdaptsToOthers.skipping(resource(), below));
    }

    @Override
    default Resource confidential() {
        return around(Confidential.of(resource()));
    }

    @Override
    default Resource adapting(UnaryOperator<Resource> change) {
        return around(Wrapper.adapting(resource(), change));
    }

    @Override
    default Resource adapted() {
        return BuiltInResource.innermost(resource());
    }
}
