package dev.suil.internal.state.stored;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.state.ledger.LedgerJson;
import dev.suil.internal.state.memory.AssertionMarks;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.StateSize;
import dev.suil.internal.state.memory.UpgradeReview;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.internal.support.text.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code state.json}, which {@link HostMemory#json} writes.
 *
 * <ul>
 *   <li>Format 0 has no such file. The run records list the resources and the secrets.
 *   <li>Format 1 has the ids of resources in place of a ledger.
 *   <li>In formats 1 and 2, the digests of assertions cover the scripts and the messages of their release.
 * </ul>
 */
public final class StateFile {

    private StateFile() {}

    /**
     * Unknown keys are ignored.
     *
     * @throws IOException if {@code json} is not a valid state file
     */
    public static HostMemory read(byte[] json) throws IOException {
        StoredFormat format = StoredFormat.of(json);
        Map<String, String> digests = new TreeMap<>();
        Map<String, Set<String>> resources = new TreeMap<>();
        Set<String> secrets = new TreeSet<>();
        List<Set<String>> nodes = new ArrayList<>();
        Map<String, Integer> lookups = new TreeMap<>();
        boolean after = false;
        Map<String, Set<String>> asserts = new TreeMap<>();
        @Nullable Ledger ledger = null;
        Map<String, String> received = new TreeMap<>();
        Map<String, String> tags = new TreeMap<>();
        UpgradeReview review = UpgradeReview.NONE;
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
                    case "applied" -> {
                        @Nullable Object tree = JsonTrees.read(parser);
                        ledger = format.isOlder() ? OlderLedger.read(tree) : LedgerJson.read(tree);
                    }
                    case "received" -> entries(parser, name -> received.put(name, string(parser)));
                    case "tags" -> entries(parser, name -> tags.put(name, string(parser)));
                    case "review" -> review = review(string(parser));
                    default -> parser.skipChildren();
                }
            }
        }
        if (format.isOlder()) {
            review = format.format() == 2 ? UpgradeReview.CHANGED_MEANINGS : UpgradeReview.ALL_CHANGES;
        }
        return new HostMemory(
                digests,
                resources,
                secrets,
                expanded(lookups, nodes),
                after,
                format.isOlder() ? byName(asserts) : asserts,
                ledger == null ? OlderLedger.ofIds(resources) : ledger,
                received,
                tags,
                review);
    }

    /** The state of a host of format 0, whose records have given the resources of {@code recorded}. */
    static HostMemory ofRecords(HostMemory recorded) {
        return recorded.withLedger(OlderLedger.ofIds(recorded.resources())).withReview(UpgradeReview.ALL_CHANGES);
    }

    private static UpgradeReview review(String name) {
        return name.equals("changed_meanings") ? UpgradeReview.CHANGED_MEANINGS : UpgradeReview.ALL_CHANGES;
    }

    /** A digest cannot be converted. So an assertion is known by its name, and one that has failed a node still does. */
    private static Map<String, Set<String>> byName(Map<String, Set<String>> asserts) {
        Map<String, Set<String>> named = new TreeMap<>();
        asserts.forEach((key, obstacles) -> {
            Set<String> kept = named.computeIfAbsent(AssertionMarks.byName(key), any -> new TreeSet<>());
            obstacles.forEach(one -> kept.add(one.startsWith(AssertionMarks.BEFORE) ? one : AssertionMarks.UNJUDGED));
        });
        return named;
    }

    private static Map<String, Set<String>> expanded(Map<String, Integer> lookups, List<Set<String>> nodes)
            throws IOException {
        Map<String, Set<String>> expanded = new TreeMap<>();
        long total = 0;
        for (Map.Entry<String, Integer> lookup : lookups.entrySet()) {
            int position = lookup.getValue();
            if (position < 0 || position >= nodes.size()) {
                throw new IOException(Messages.text("StateFile.unknownNodeList", position));
            }
            total += nodes.get(position).size();
            if (total > StateSize.MOST_NODES) {
                throw new IOException(Messages.text("StateFile.tooManyNodes", StateSize.MOST_NODES));
            }
            expanded.put(lookup.getKey(), nodes.get(position));
        }
        return expanded;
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
            throw new IOException(Messages.text("StateFile.expectedButFound", wanted, token));
        }
    }
}
