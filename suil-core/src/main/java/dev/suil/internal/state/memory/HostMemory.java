package dev.suil.internal.state.memory;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.state.prune.Ledger;
import dev.suil.internal.state.prune.LedgerJson;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * @param ledger the objects that suil applied; empty if an older release wrote the state
 * @param received the facts of other hosts that lookups brought here, as {@link ReceivedFacts} stores them
 */
public record HostMemory(
        Map<String, String> digests,
        Map<String, Set<String>> resources,
        Set<String> secrets,
        Map<String, Set<String>> lookups,
        boolean after,
        Map<String, Set<String>> asserts,
        Optional<Ledger> ledger,
        Map<String, String> received) {

    /** The state of a host before its first apply. */
    public static final HostMemory NONE = new HostMemory(Map.of(), Map.of(), Set.of(), Map.of(), false);

    public HostMemory {
        digests = Collections.unmodifiableMap(new TreeMap<>(digests));
        resources = sorted(resources);
        secrets = Collections.unmodifiableSet(new TreeSet<>(secrets));
        lookups = sorted(lookups);
        asserts = sorted(asserts);
        received = Collections.unmodifiableMap(new TreeMap<>(received));
    }

    /** The state of a host without assertions. */
    public HostMemory(
            Map<String, String> digests,
            Map<String, Set<String>> resources,
            Set<String> secrets,
            Map<String, Set<String>> lookups,
            boolean after) {
        this(digests, resources, secrets, lookups, after, Map.of(), Optional.empty(), Map.of());
    }

    private static Map<String, Set<String>> sorted(Map<String, Set<String>> map) {
        Map<String, Set<String>> sorted = new TreeMap<>();
        // Lookups that share one set of nodes also share its copy, to save memory.
        Map<Set<String>, Set<String>> copies = new IdentityHashMap<>();
        map.forEach((name, values) -> sorted.put(
                name, copies.computeIfAbsent(values, set -> Collections.unmodifiableSet(new TreeSet<>(set)))));
        return Collections.unmodifiableMap(sorted);
    }

    /**
     * Parses the output of {@link #json}. Unknown fields are ignored, because a newer suil may have written them.
     *
     * @throws IOException if {@code json} is not a valid state file
     */
    public static HostMemory parse(byte[] json) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        Map<String, Set<String>> resources = new TreeMap<>();
        Set<String> secrets = new TreeSet<>();
        List<Set<String>> nodes = new ArrayList<>();
        Map<String, Integer> lookups = new TreeMap<>();
        boolean after = false;
        Map<String, Set<String>> asserts = new TreeMap<>();
        Optional<Ledger> ledger = Optional.empty();
        Map<String, String> received = new TreeMap<>();
        try (JsonParser parser = StoredFormat.json().createParser(json)) {
            expect(parser.nextToken(), JsonToken.START_OBJECT);
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String field = parser.currentName();
                parser.nextToken();
                switch (field) {
                    case "digests" -> entries(parser, name -> digests.put(name, string(parser)));
                    case "resources" -> entries(parser, name -> resources.put(name, strings(parser)));
                    case "secrets" -> secrets.addAll(strings(parser));
                    case "nodes" -> {
                        expect(parser.currentToken(), JsonToken.START_ARRAY);
                        while (parser.nextToken() != JsonToken.END_ARRAY) {
                            nodes.add(strings(parser));
                        }
                    }
                    case "lookups" -> entries(parser, name -> lookups.put(name, parser.getIntValue()));
                    case "after" -> after = parser.getBooleanValue();
                    case "asserts" -> entries(parser, name -> asserts.put(name, strings(parser)));
                    case "applied" -> ledger = Optional.of(LedgerJson.read(parser));
                    case "received" -> entries(parser, name -> received.put(name, string(parser)));
                    default -> parser.skipChildren();
                }
            }
        }
        return new HostMemory(digests, resources, secrets, expanded(lookups, nodes), after, asserts, ledger, received);
    }

    private static Map<String, Set<String>> expanded(Map<String, Integer> lookups, List<Set<String>> nodes)
            throws IOException {
        Map<String, Set<String>> expanded = new TreeMap<>();
        long total = 0;
        for (Map.Entry<String, Integer> lookup : lookups.entrySet()) {
            int position = lookup.getValue();
            if (position < 0 || position >= nodes.size()) {
                throw new IOException(Messages.text("HostMemory.unknownNodeList", position));
            }
            total += nodes.get(position).size();
            if (total > StateSize.MOST_NODES) {
                throw new IOException(Messages.text("HostMemory.tooManyNodes", StateSize.MOST_NODES));
            }
            expanded.put(lookup.getKey(), nodes.get(position));
        }
        return expanded;
    }

    /** Returns a copy with {@link #after} set to {@code pending}. */
    public HostMemory withAfter(boolean pending) {
        return new HostMemory(digests, resources, secrets, lookups, pending, asserts, ledger, received);
    }

    /** Returns a copy with other {@link #asserts}. */
    public HostMemory withAsserts(Map<String, Set<String>> checked) {
        return new HostMemory(digests, resources, secrets, lookups, after, checked, ledger, received);
    }

    public HostMemory withSecrets(Set<String> names) {
        return new HostMemory(digests, resources, names, lookups, after, asserts, ledger, received);
    }

    public HostMemory withLedger(Ledger now) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, Optional.of(now), received);
    }

    public HostMemory withReceived(Map<String, String> facts) {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, ledger, facts);
    }

    public HostMemory withoutLedger() {
        return new HostMemory(digests, resources, secrets, lookups, after, asserts, Optional.empty(), received);
    }

    private interface Entry {
        void read(String name) throws IOException;
    }

    private static void entries(JsonParser parser, Entry entry) throws IOException {
        expect(parser.currentToken(), JsonToken.START_OBJECT);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            entry.read(name);
        }
    }

    private static Set<String> strings(JsonParser parser) throws IOException {
        expect(parser.currentToken(), JsonToken.START_ARRAY);
        Set<String> strings = new TreeSet<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            strings.add(string(parser));
        }
        return strings;
    }

    private static String string(JsonParser parser) throws IOException {
        expect(parser.currentToken(), JsonToken.VALUE_STRING);
        return parser.getText();
    }

    private static void expect(JsonToken token, JsonToken wanted) throws IOException {
        if (token != wanted) {
            throw new IOException(Messages.text("HostMemory.expectedButFound", wanted, token));
        }
    }

    /**
     * The JSON representation. Each set of nodes is stored once, because most lookups share the same set, which may
     * contain thousands of nodes.
     *
     * @param lookups for each lookup path, the index of its set in {@code nodes}
     */
    public record Stored(
            int format,
            String suil,
            Map<String, String> digests,
            Map<String, Set<String>> resources,
            Set<String> secrets,
            Set<Set<String>> nodes,
            Map<String, Integer> lookups,
            boolean after,
            Map<String, Set<String>> asserts,
            @Nullable Map<String, Object> applied,
            @Nullable Map<String, String> received) {}

    /** Returns the state as a single line of JSON, without a trailing newline. */
    public String json() {
        Map<Set<String>, Integer> nodes = new LinkedHashMap<>();
        Map<String, Integer> positions = new LinkedHashMap<>();
        lookups.forEach((path, set) -> {
            nodes.putIfAbsent(set, nodes.size());
            positions.put(path, nodes.get(set));
        });
        return RecordJson.line(new Stored(
                StoredFormat.NUMBER,
                StoredFormat.VERSION,
                digests,
                resources,
                secrets,
                nodes.keySet(),
                positions,
                after,
                asserts,
                ledger.map(LedgerJson::of).orElse(null),
                received.isEmpty() ? null : received));
    }
}
