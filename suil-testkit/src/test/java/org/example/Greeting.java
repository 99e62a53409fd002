package org.example;

import dev.suil.module.Module;
import dev.suil.module.Resources;

/** A module as a separate project would write it. */
public final class Greeting implements Module<Greeting.Configuration> {

    public record Configuration(String path, String text) {}

    @Override
    public Class<Configuration> configuration() {
        return Configuration.class;
    }

    @Override
    public void declare(Configuration configuration, Resources resources) {
        resources.file(configuration.path()).content(configuration.text());
    }
}
