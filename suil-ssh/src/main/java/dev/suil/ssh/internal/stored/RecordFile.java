package dev.suil.ssh.internal.stored;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.internal.step.PlanSummary;
import dev.suil.internal.support.problem.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a run: {@code run.json}, and the {@code record.json} of each node. Each method throws a
 * {@link dev.suil.SuilException} if the file has a newer format, and an {@link IOException} if it is damaged.
 */
public final class RecordFile {

    /** The key of the steps in a node's record. */
    public static final String OUTCOMES = "outcomes";

    private record Outcomes(@Nullable PlanSummary outcomes) {}

    /**
     * The part of a node's record that later runs use.
     *
     * @param lookups null if the run did not reach the host
     * @param secrets the resources that may have left a secret on the host
     * @param allSecrets false if earlier records can name more of those
     * @param declared the resources of each module, if the host has no state of its own that lists them; else empty
     */
    public record Summary(
            boolean succeeded,
            @Nullable Map<String, Set<String>> lookups,
            Set<String> secrets,
            boolean allSecrets,
            Map<String, Set<String>> declared) {}

    private RecordFile() {}

    public static StoredRun run(Path file) throws IOException {
        return StoredJson.read(checked(file), StoredRun.class);
    }

    public static RecordedNode node(Path file) throws IOException {
        byte[] json = checked(file);
        StoredRecord record = StoredJson.read(json, StoredRecord.class);
        List<String> ids = new ArrayList<>();
        record.planned().forEach(one -> ids.add(one.resource()));
        record.leftovers().forEach(one -> ids.add(one.name()));
        record.resources().values().forEach(ids::addAll);
        return RecordedNode.of(
                StoredJson.masked(json, ids.stream(), record),
                StoredJson.masked(json, ids.stream(), outcomes(json, record)));
    }

    private static PlanSummary outcomes(byte[] json, StoredRecord record) {
        try {
            @Nullable PlanSummary stored = StoredJson.read(json, Outcomes.class).outcomes();
            if (stored != null) {
                return stored;
            }
        } catch (IOException e) {
            // Steps that this version cannot read count as missing.
        }
        return PlainSteps.of(record);
    }

    /** Every apply calls this, so it does without Jackson databind. */
    public static Summary summary(Path file) throws IOException {
        byte[] json = checked(file);
        boolean numbered = StoredFormat.of(json).suil() != null;
        boolean succeeded = false;
        @Nullable Map<String, Set<String>> lookups = null;
        @Nullable Set<String> listed = null;
        Set<String> written = Set.of();
        Map<String, Set<String>> declared = Map.of();
        try (JsonParser parser = StoredFormat.json().createParser(json)) {
            parser.nextToken();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                if (key.equals("result")) {
                    succeeded = StoredRecord.SUCCESS.contains(parser.getText());
                } else if (key.equals("lookups")) {
                    lookups = sets(parser);
                } else if (key.equals("secrets")) {
                    listed = strings(parser);
                } else if (key.equals("planned")) {
                    written = withSecretChange(parser);
                } else if (key.equals("resources") && !numbered) {
                    declared = sets(parser);
                } else {
                    parser.skipChildren();
                }
            }
        }
        // Of the two formats without a number, format 0 lists the secrets, and format 1 keeps its state on the host.
        return listed == null
                ? new Summary(succeeded, lookups, written, false, Map.of())
                : new Summary(succeeded, lookups, listed, true, declared);
    }

    /** The ids of the resources that the node had, by module. */
    public static Map<String, Set<String>> resources(Path file) throws IOException {
        try (JsonParser parser = StoredFormat.json().createParser(checked(file))) {
            parser.nextToken();
            for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
                parser.nextToken();
                if (key.equals("resources")) {
                    return sets(parser);
                }
                parser.skipChildren();
            }
        }
        return Map.of();
    }

    private static byte[] checked(Path file) throws IOException {
        byte[] json = Files.readAllBytes(file);
        StoredFormat.of(json).check(file.toString());
        return json;
    }

    private static Map<String, Set<String>> sets(JsonParser object) throws IOException {
        Map<String, Set<String>> sets = new HashMap<>();
        for (String key = object.nextFieldName(); key != null; key = object.nextFieldName()) {
            object.nextToken();
            sets.put(key, strings(object));
        }
        return sets;
    }

    private static Set<String> strings(JsonParser list) throws IOException {
        Set<String> strings = new HashSet<>();
        for (String text = list.nextTextValue(); text != null; text = list.nextTextValue()) {
            strings.add(text);
        }
        return strings;
    }

    private static Set<String> withSecretChange(JsonParser planned) throws IOException {
        Set<String> found = new HashSet<>();
        String resource = "";
        while (planned.getParsingContext().getNestingDepth() > 1) {
            @Nullable String key = planned.nextFieldName();
            if ("resource".equals(key)) {
                planned.nextToken();
                resource = planned.getText();
            } else if ("secret".equals(key) && planned.nextToken() == JsonToken.VALUE_TRUE) {
                found.add(resource);
            }
        }
        return found;
    }
}
