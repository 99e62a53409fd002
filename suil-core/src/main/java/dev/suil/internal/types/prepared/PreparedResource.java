package dev.suil.internal.types.prepared;

import dev.suil.data.Mapping;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A resource that a run builds before its first phase, and that is activated by handlers of its own. */
public interface PreparedResource extends Resource {

    /** Whether it has been built. Until then it can be checked, but not applied. */
    boolean isPrepared();

    /** What has been built, and how it is activated. A saved plan binds this. */
    String built();

    /** Returns this resource with the options that its module's data sets. */
    PreparedResource configured(Mapping configuration);

    /** The handlers that it adds to its module, by name, in order. */
    Map<String, Operation> handlers();

    /** The names of its handlers that check the host. They change nothing and run last, after any reboot. */
    Set<String> checks();

    /** The resources that are declared directly after it, once it has been built. */
    List<Resource> followers();
}
