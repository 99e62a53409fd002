package dev.suil.internal.module.declared;

import java.util.List;

/**
 * When the handlers of a module run.
 *
 * @param deferred whether they wait for the later modules that say so too
 * @param play they do not wait for a module of another play; empty if the module belongs to the play of the one before
 * @param order names of handlers, also of other modules, in the order in which they run
 */
public record HandlerTiming(boolean deferred, String play, List<String> order) {

    public static final HandlerTiming USUAL = new HandlerTiming(false, "", List.of());

    public HandlerTiming in(String other) {
        return deferred ? new HandlerTiming(true, other, order) : this;
    }
}
