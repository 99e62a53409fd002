package dev.suil.internal.yaml;

import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Kinds;
import dev.suil.internal.support.data.WrittenMapping;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the entries of a mapping. Rejects duplicate keys, and applies the merge key {@code <<}. */
final class MappingBuilder {

    static final String MERGE_KEY = "<<";

    private static final int INDEXED_FROM = 16;

    private final FileProblems findings;
    private final List<String> keys = new ArrayList<>(8);
    private final List<Origin> origins = new ArrayList<>(8);
    private final List<Written> values = new ArrayList<>(8);
    /** Positions by key; null if the mapping is small. */
    private @Nullable Map<String, Integer> index;

    private @Nullable Origin mergeKey;
    /** The number of explicit entries before {@code <<}, after which the merged ones are inserted. */
    private int mergedAt;

    private List<Entries<? extends Written>> merged = List.of();
    private boolean plain = true;

    MappingBuilder(FileProblems findings) {
        this.findings = findings;
    }

    /** Adds an entry. A repeated key is reported, and its last value wins, as in Ansible. */
    void add(String key, Origin origin, Written value) {
        plain &= value instanceof Value;
        int first = find(key);
        if (first >= 0) {
            reportDuplicate(key, origin, origins.get(first));
            values.set(first, value);
            return;
        }
        if (index != null) {
            index.put(key, keys.size());
        }
        keys.add(key);
        origins.add(origin);
        values.add(value);
        if (index == null && keys.size() == INDEXED_FROM) {
            index = new HashMap<>();
            for (int i = 0; i < keys.size(); i++) {
                index.put(keys.get(i), i);
            }
        }
    }

    /** Adds the value of {@code <<}: a mapping, or a list of mappings. If several have a key, the first one wins. */
    void merge(Origin origin, Written value) {
        if (mergeKey != null) {
            reportDuplicate(MERGE_KEY, origin, mergeKey);
        }
        mergeKey = origin;
        mergedAt = keys.size();
        merged = new ArrayList<>(merged);
        int at = 0;
        for (Written source : Contents.items(value)) {
            Entries<? extends Written> entries = Contents.entries(source);
            if (entries != null) {
                merged.add(at++, entries);
            } else {
                findings.addAt(
                        MERGE_KEY,
                        Problem.of(
                                        ProblemCode.YAML_BAD_KEY,
                                        source.origin(),
                                        Messages.text("MappingBuilder.invalidMerge", Kinds.of(source)))
                                .withHint(Messages.text("MappingBuilder.quoteKeyHint")));
            }
        }
    }

    Written build(Origin origin) {
        if (!merged.isEmpty()) {
            insertMerged();
        }
        return plain ? new Mapping(this.<Value>entries(), origin) : new WrittenMapping(this.<Written>entries(), origin);
    }

    @SuppressWarnings("unchecked") // T is Value only if every entry is a Value
    private <T extends Written> Entries<T> entries() {
        if (keys.isEmpty()) {
            return Entries.empty();
        }
        ArrayEntries.Builder<T> builder = new ArrayEntries.Builder<>(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            builder.add(keys.get(i), origins.get(i), (T) values.get(i));
        }
        return builder.build();
    }

    /** Inserts the merged keys at the position of {@code <<}. Explicit values of the same keys win. */
    private void insertMerged() {
        Map<String, Integer> explicit = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            explicit.put(keys.get(i), i);
        }
        MappingBuilder all = new MappingBuilder(findings);
        for (int i = 0; i < mergedAt; i++) {
            all.add(keys.get(i), origins.get(i), values.get(i));
        }
        for (Entries<? extends Written> source : merged) {
            for (int i = 0; i < source.size(); i++) {
                String key = source.key(i);
                if (all.find(key) < 0) {
                    Integer own = explicit.get(key);
                    all.add(
                            key,
                            own == null ? source.keyOrigin(i) : origins.get(own),
                            own == null ? source.value(i) : values.get(own));
                }
            }
        }
        for (int i = mergedAt; i < keys.size(); i++) {
            if (all.find(keys.get(i)) < 0) {
                all.add(keys.get(i), origins.get(i), values.get(i));
            }
        }
        keys.clear();
        origins.clear();
        values.clear();
        keys.addAll(all.keys);
        origins.addAll(all.origins);
        values.addAll(all.values);
        plain = all.plain;
    }

    private int find(String key) {
        return index == null ? keys.indexOf(key) : index.getOrDefault(key, -1);
    }

    private void reportDuplicate(String key, Origin second, Origin first) {
        findings.addAt(
                key,
                Problem.of(
                                ProblemCode.YAML_DUPLICATE_KEY,
                                second,
                                Messages.text("MappingBuilder.duplicateKey", Excerpt.of(key)))
                        .withOther(first)
                        .withHint(Messages.text("MappingBuilder.duplicateKeyHint")));
    }
}
