package dev.suil.internal.state.memory;

import dev.suil.internal.json.RecordJson;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerJson;
import dev.suil.internal.support.problem.StoredFormat;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state from earlier applies, stored on the host in {@code /var/lib/suil/state.json} so that a run behaves the same
 * from any machine. It contains no secrets. Instances with the same content are equal and
 * produce the same JSON.
 *
 * @param digests the digest of each module's code when it was last applied successfully, by module
 * @param resources the names of the resources that each module declared, by module
 * @param secrets the names of the resources that may have left a secret on the host
 * @param lookups for each lookup path, the nodes that supplied the host's current values
 * @param after whether the {@code after} command of the host's phase is pending
 * @param asserts the assertions that were checked, each with what later runs must know of its obstacles
 * @param ledger the objects that suil applied
 * @param received the facts of other hosts that lookups brought here, as {@link ReceivedFacts} stores them
 * @param tags the commit that each tag of a module from Git named when it was applied, as {@link ModuleTags} stores them
 * @param review which changes need a review until an apply has covered all modules
 */
public record HostMemory(
        Map<String, String> digests,
        Map<String, Set<String>> resources,
        Set<String> secrets,
        Map<String, Set<String>> lookups,
        boolean after,
        Map<String, Set<String>> asserts,
        Ledger ledger,
        Map<String, String> received,
        Map<String, String> tags,
        UpgradeReview review) {

    /** The state of a host before its first apply. */
    public static final HostMemory NONE = new HostMemory(Map.of(), Map.of(), Set.of(), Map.of(), false);

    public HostMemory {
        digests = Collections.unmodifiableMap(new TreeMap<>(digests));
        resources = sorted(resources);
        secrets = Collections.unmodifiableSet(new TreeSet<>(secrets));
        lookups = sorted(lookups);
        asserts = sorted(asserts);
        received = Collections.unmodifiableMap(new TreeMap<>(received));
        tags = Collections.unmodifiableMap(new TreeMap<>(tags));
    }

    /** The state of a host without assertions. */
    public HostMemory(
            Map<String, String> digests,
            Map<String, Set<String>> resources,
            Set<String> secrets,
            Map<String, Set<String>> lookups,
            boolean after) {
        this(
                digests,
                resources,
                secrets,
                lookups,
                after,
                Map.of(),
                Ledger.EMPTY,
                Map.of(),
                Map.of(),
                UpgradeReview.NONE);
    }

    private static Map<String, Set<String>> sorted(Map<String, Set<String>> map) {
        Map<String, Set<String>> sorted = new TreeMap<>();
        // Lookups that share one set of nodes also share its copy, to save memory.
        Map<Set<String>, Set<String>> copies = new IdentityHashMap<>();
        map.forEach((name, values) -> sorted.put(
                name, copies.computeIfAbsent(values, set -> Collections.unmodifiableSet(new TreeSet<>(set)))));
        return Collections.unmodifiableMap(sorted);
    }

    /** Returns a copy with {@link #after} set to {@code pending}. */
    public HostMemory withAfter(boolean pending) {
        return new HostMemory(digests, resources, secrets, lookups, pending, asserts, ledger, received, tags, review);
    }

    /** Returns a copy with other {@link #asserts}. */
    public HostMemory withAsserts(Map<String, Set<String>> checked) {
        return new HostMemory(digests, resources, secrets, lookups, after, checked, ledger, received, tags, review);
    }

    public HostMemory withSecrets(Set<String> names) {
        return new HostMemory(digests, resources, names, lookups, after, asserts, ledger, received, tags, review);
    }

    public HostMemory withLedger(Ledger now) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, now, received, tags, review);
    }

    public HostMemory withReceived(Map<String, String> facts) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, ledger, facts, tags, review);
    }

    public HostMemory withTags(Map<String, String> commits) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, ledger, received, commits, review);
    }

    /** Whether an older suil made the last apply that covered all modules. */
    public boolean isUpgrading() {
        return review != UpgradeReview.NONE;
    }

    public HostMemory withReview(UpgradeReview needed) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, ledger, received, tags, needed);
    }

    /**
     * Returns the state as a single line of JSON, without a trailing newline. Each set of nodes is stored once, because
     * most lookups share the same set, which may contain thousands of nodes. A lookup has the index of its set.
     */
    public String json() {
        Map<Set<String>, Integer> nodes = new LinkedHashMap<>();
        Map<String, Integer> positions = new LinkedHashMap<>();
        lookups.forEach((path, set) -> {
            nodes.putIfAbsent(set, nodes.size());
            positions.put(path, nodes.get(set));
        });
        Map<String, @Nullable Object> stored = new LinkedHashMap<>();
        stored.put("format", StoredFormat.NUMBER);
        stored.put("suil", StoredFormat.VERSION);
        stored.put("digests", digests);
        stored.put("resources", resources);
        stored.put("secrets", secrets);
        stored.put("nodes", nodes.keySet());
        stored.put("lookups", positions);
        stored.put("after", after);
        stored.put("asserts", asserts);
        stored.put("applied", LedgerJson.of(ledger));
        stored.put("received", received.isEmpty() ? null : received);
        stored.put("tags", tags.isEmpty() ? null : tags);
        stored.put("review", review == UpgradeReview.NONE ? null : review.name().toLowerCase(Locale.ROOT));
        stored.values().removeIf(Objects::isNull);
        return RecordJson.line(stored);
    }
}
