package dev.suil.internal.types.contract;

import dev.suil.internal.step.Work;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.Map;
import java.util.Set;

/**
 * Plans a custom type that has a secret. suil cannot reach the resources of {@code HostFiles} that such a type creates,
 * but the type passes its facts on to them. So a mark among the facts tells them to keep new files private.
 */
public record Confidential(Resource custom) implements Wrapper {

    /** No host is asked for it. */
    private static final Fact<?, ?> MARK = EditedFields.of(new ResourceId("confidential", ""));

    /** Returns {@code resource} with the stricter defaults for a secret, such as the mode of a new file. */
    public static Resource of(Resource resource) {
        return resource instanceof BuiltInResource own ? own.confidential() : new Confidential(resource);
    }

    /** Whether the resource that is planned with these facts is a part of a custom type that has a secret. */
    public static boolean isIn(Facts facts) {
        return facts.has(MARK);
    }

    @Override
    public ResourceId id() {
        return custom.id();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return custom.reads();
    }

    @Override
    public Footprint footprint() {
        return custom.footprint();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return BuiltInResource.workOf(custom, facts.with(Map.of(MARK, true)), force);
    }

    @Override
    public Resource adapted() {
        return custom;
    }
}
