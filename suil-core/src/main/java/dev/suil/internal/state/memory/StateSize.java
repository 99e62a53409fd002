package dev.suil.internal.state.memory;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The limits of a host's state. suil writes no state that it could not read again. */
public final class StateSize {

    /** The largest estimate that a plan accepts, in bytes. */
    static final int PLANNED = 128 << 20;

    /** The largest state or journal that suil reads, in bytes. It leaves room for what the estimate misses. */
    public static final int READ = 2 * PLANNED;

    /** The maximum total number of nodes across all lookups. It stops an untrusted host from exhausting the heap. */
    public static final long MOST_NODES = 10_000_000;

    /** What an entry needs besides its name, which is stored three times. */
    private static final int ENTRY = 200;

    private StateSize() {}

    /** Returns why the host cannot remember {@code desired}. A state may stay too large while it gains nothing. */
    public static Optional<String> refusal(Ledger stored, List<Desired> desired) {
        Set<String> ids = new HashSet<>();
        stored.entries().forEach(entry -> ids.add(entry.resource()));
        int known = ids.size();
        desired.forEach(module -> module.resources().stream()
                .filter(item -> !item.id().type().equals(PlannedResource.LEFTOVER))
                .forEach(item -> ids.add(item.id().toString())));
        long bytes = ids.stream().mapToLong(id -> 3 * bytes(id) + ENTRY).sum();
        return bytes > PLANNED && ids.size() > known
                ? Optional.of(Messages.text("StateSize.tooManyResources", ids.size(), (bytes >> 20) + 1, PLANNED >> 20))
                : Optional.empty();
    }

    /** Whether the next run could read {@code json}, which is the stored form of {@code memory}. */
    public static boolean isReadable(HostMemory memory, String json) {
        return (json.length() < READ / 3 || bytes(json) < READ)
                && memory.lookups().values().stream().mapToLong(Set::size).sum() <= MOST_NODES;
    }

    private static long bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
