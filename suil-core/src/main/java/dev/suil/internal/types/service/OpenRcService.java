package dev.suil.internal.types.service;

import java.util.List;

/**
 * An OpenRC service.
 *
 * @param state {@code started}, {@code stopped}, {@code crashed}, {@code starting}, {@code inactive}, ...; empty if
 *     there is no such service
 * @param runlevels the runlevels that start it
 */
public record OpenRcService(String state, List<String> runlevels) {

    /** The state of a service that does not exist. */
    public static final OpenRcService NOT_FOUND = new OpenRcService("", List.of());

    public OpenRcService {
        runlevels = List.copyOf(runlevels);
    }

    public boolean running() {
        return state.equals("started") || state.equals("starting");
    }

    /** True if it starts at boot. */
    public boolean enabled() {
        return !runlevels.isEmpty();
    }
}
