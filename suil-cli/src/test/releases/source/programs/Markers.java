package org.example;

import dev.suil.module.Module;
import dev.suil.module.Resources;
import dev.suil.resource.*;

/** A module that uses built-in types, a custom type and a handler. */
public final class Markers implements Module<Markers.Configuration> {

    public record Configuration(String folder) {}

    @Override
    public Class<Configuration> configuration() {
        return Configuration.class;
    }

    @Override
    public void declare(Configuration configuration, Resources resources) {
        String folder = configuration.folder();
        resources.directory(folder).mode("0755");
        resources.file(folder + "/file").content(resources.node().name()).notifies("mark");
        resources.item("marker", folder + "/item");
        resources.add(new MarkerType(folder + "/added"));
        resources.handler("mark", Operation.of("mark", "touch " + Sh.quote(folder + "/handler")));
    }
}
