package dev.suil.cli.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what two releases print as JSON. Each value must stay, and each list must keep its items and their order. New
 * keys, events and warnings are compatible. A path names an item as in {@code .resource_planned[web file /etc/motd]}.
 */
final class JsonDifferences {

    /** These tell the items of a list apart. */
    private static final List<String> NAMES =
            List.of("node", "name", "resource", "handler", "step", "what", "code", "phase");

    /** The users' own values, in which no key has a meaning for suil. */
    private static final Pattern DATA = Pattern.compile("\\.(config|deployment|hostvars|values?)\\b");

    /** Wording, the version, and what differs from run to run. Only the type counts. */
    private static final Pattern FREE = Pattern.compile(
            ".*\\.(message|hint|title|summary|operation|output|reason"
                    + "|seconds|took|started|ended|record|digests|commit|sent)|\\.(name|by|from|to|suil)|.*\\.(folders|risks|noted)\\[]");

    /** A release may warn of more. */
    private static final Pattern GROWS = Pattern.compile(".*\\.(notice|warnings|risk_planned|risks|noted)");

    /** How suil divides its work is no promise, so only the first of each name that both have counts. */
    private static final Pattern WORK =
            Pattern.compile(".*\\.(operation_\\w+|operations|step_\\w+|transfer_progressed)");

    /** Every release has these events. So if only the new side prints one, it plans more. */
    private static final List<String> PLANNED =
            List.of("resource_planned", "resource_fails", "handler_planned", "command_planned", "leftover_found");

    private final List<String> found = new ArrayList<>();

    private JsonDifferences() {}

    static List<String> between(String before, String now) {
        JsonDifferences differences = new JsonDifferences();
        JsonNode old = tree(before);
        JsonNode next = tree(now);
        for (String event : PLANNED) {
            if (next.has(event) && old instanceof ObjectNode events) {
                events.withArrayProperty(event);
            }
        }
        differences.compare("", old, next);
        return differences.found;
    }

    /** One document as it is. Events become one list for each kind. */
    static JsonNode tree(String json) {
        ObjectNode events = JsonNodeFactory.instance.objectNode();
        try (MappingIterator<JsonNode> documents =
                new ObjectMapper().readerFor(JsonNode.class).readValues(new ObjectMapper().createParser(json))) {
            for (JsonNode document : documents.readAll()) {
                if (document.has("event")) {
                    events.withArrayProperty(document.path("event").asText()).add(document);
                } else if (document instanceof ObjectNode object) {
                    events.setAll(object);
                } else {
                    return document;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return events;
    }

    private void compare(String path, JsonNode before, JsonNode now) {
        if (before.isArray() && (now.isArray() || (now.isMissingNode() && !before.isEmpty()))) {
            compareLists(path, before, now);
        } else if (now.isMissingNode()) {
            found.add(path + " is lost");
        } else if (before.isObject() && now.isObject()) {
            before.properties()
                    .forEach(entry -> compare(path + "." + entry.getKey(), entry.getValue(), now.path(entry.getKey())));
        } else if (is(FREE, path)
                ? !before.isNull() && before.getNodeType() != now.getNodeType()
                : !before.equals(now)) {
            found.add("%s was %s, and is %s".formatted(path, before, now));
        }
    }

    private void compareLists(String path, JsonNode before, JsonNode now) {
        Map<String, JsonNode> old = byName(path, before);
        Map<String, JsonNode> next = byName(path, now);
        Sequences names = new Sequences(List.copyOf(old.keySet()), List.copyOf(next.keySet()));
        if (!is(WORK, path) || now.isEmpty()) {
            names.lost().forEach(name -> found.add("%s[%s] is lost".formatted(path, name)));
        }
        if (!is(GROWS, path) && !is(WORK, path)) {
            names.gained().forEach(name -> found.add("%s[%s] is new".formatted(path, name)));
            // The events of different nodes come in any order.
            names.swapped((one, other) -> !old.get(one).has("event")
                            || old.get(one).path("node").equals(old.get(other).path("node")))
                    .forEach(pair -> found.add(path + " has " + pair));
        }
        old.forEach((name, item) -> {
            if (next.containsKey(name)) {
                compare("%s[%s]".formatted(path, name), item, next.get(name));
            }
        });
    }

    private static Map<String, JsonNode> byName(String path, JsonNode list) {
        List<String> names = new ArrayList<>();
        list.forEach(item -> names.add(name(path, item)));
        List<String> keys = is(WORK, path) ? names : Sequences.numbered(names);
        Map<String, JsonNode> items = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            items.putIfAbsent(keys.get(i), list.get(i));
        }
        return items;
    }

    private static String name(String path, JsonNode item) {
        if (item.isValueNode()) {
            return is(FREE, path + "[]") ? "" : item.toString();
        }
        List<String> names = switch (path) {
            case ".module_unchanged" -> List.of("node", "module");
            case ".records" -> List.of("node", "phase");
            default -> NAMES;
        };
        return names.stream()
                .map(item::path)
                .flatMap(value -> value.isTextual() ? Stream.of(value.asText()) : Stream.empty())
                .collect(Collectors.joining(" "));
    }

    private static boolean is(Pattern kind, String path) {
        String keys = path.replaceAll("\\[.*?](?=[.\\[]|$)", "[]");
        return kind.matcher(keys).matches() && !DATA.matcher(keys).find();
    }
}
