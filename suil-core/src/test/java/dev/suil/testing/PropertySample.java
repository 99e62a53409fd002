package dev.suil.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives each jqwik property the seed and the size of the {@link Sample}, unless its annotation sets them. */
public final class PropertySample implements AroundPropertyHook {

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (attributes.seed().isEmpty()) {
            // jqwik's generator does not accept 0.
            attributes.setSeed(Long.toString(2L * Sample.seed() + 1));
        }
        if (attributes.tries().isEmpty()) {
            attributes.setTries(Sample.size(300, 2000));
        }
        return property.execute();
    }
}
