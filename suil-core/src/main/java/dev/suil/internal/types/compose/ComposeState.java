package dev.suil.internal.types.compose;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An application as a host has it.
 *
 * @param data the volumes and host paths to which its containers could write, and that still exist
 * @param secrets the files that suil wrote for its secrets
 */
public record ComposeState(
        Engine engine, Applied applied, Map<String, Service> services, List<String> data, List<String> secrets) {

    public static final ComposeState NONE =
            new ComposeState(new Engine("", false, false), Applied.NOTHING, Map.of(), List.of(), List.of());

    public ComposeState {
        services = Collections.unmodifiableMap(new TreeMap<>(services));
        data = List.copyOf(data);
        secrets = List.copyOf(secrets);
    }

    /**
     * @param name empty if the host has none
     * @param own whether suil has used it for this application
     * @param runs if not, the containers are not known
     */
    public record Engine(String name, boolean own, boolean runs) {}

    /**
     * The last version that worked.
     *
     * @param settings its {@link ComposeSettings#line}
     * @param inForce whether the containers were created from the files as they are now
     */
    public record Applied(String folder, String settings, boolean inForce) {
        static final Applied NOTHING = new Applied("", "", false);
    }

    /**
     * @param status such as {@code running}, {@code missing} or {@code other-image}
     * @param writes whether it can write to a volume or to a path of the host
     * @param unnamed whether such a volume has no name
     */
    public record Service(String status, String image, boolean writes, boolean unnamed) {}

    ComposeState outdated() {
        return new ComposeState(
                engine, new Applied(applied.folder(), applied.settings(), false), services, data, secrets);
    }

    /** The services that have a container. */
    List<String> present() {
        return services.entrySet().stream()
                .filter(service -> !service.getValue().status().equals("missing"))
                .map(Map.Entry::getKey)
                .toList();
    }
}
