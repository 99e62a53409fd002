package dev.suil.resource;

import dev.suil.internal.types.facts.CommandChecks;

/** Yes-or-no facts that any resource type can use. */
public final class HostChecks {

    private HostChecks() {}

    /** Whether {@code path} exists. */
    public static Fact<?, Boolean> exists(String path) {
        return CommandChecks.exists(path);
    }

    /** Whether {@code command} exits with status 0. It runs as root and must not change anything. */
    public static Fact<?, Boolean> succeeds(Command command) {
        return CommandChecks.succeeds(command);
    }
}
