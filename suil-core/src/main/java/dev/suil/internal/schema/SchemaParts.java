package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.support.data.LookupMarker.Ip;
import dev.suil.internal.support.data.LookupMarker.Self;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.DeploymentKey;
import dev.suil.internal.workspace.DeploymentKey.Takes;
import dev.suil.internal.workspace.Names;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parts that more than one schema uses. */
final class SchemaParts {

    /** The prefix of a base64-encoded age file. */
    private static final String AGE = "^YWdlLWVuY3J5cHRpb24ub3Jn";

    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]*";
    private static final List<String> TRUE_AND_FALSE = List.of("yes", "no", "on", "off", "true", "false");

    private SchemaParts() {}

    /**
     * The definition that {@link #value} refers to. An editor does not see tags, only what follows them: a payload, the
     * keys of a lookup, or another string. It has no description and no {@code anyOf}, because yaml-language-server would
     * show those in place of each key's own text.
     *
     * @param others patterns for other strings that follow a tag
     */
    static ObjectNode definitions(String... others) {
        ObjectNode unresolved = Json.of(
                """
                {
                  'type': ['null', 'string', 'array', 'object'],
                  'pattern': '?',
                  'minItems': 1, 'maxItems': 1, 'items': {'type': 'string', 'pattern': '?'},
                  'properties': '?', 'additionalProperties': false,
                  'if': {'required': ['fact']}, 'then': {'properties': {'field': false}}, 'else': {'required': ['field']}
                }""",
                Stream.concat(Stream.of(AGE), Stream.of(others)).collect(Collectors.joining("|")),
                AGE,
                lookupKeys());
        return Json.object("unresolved", unresolved);
    }

    /** Applies {@code schema} to a value in a layer, unless the value is null, a lookup or a secret. */
    static ObjectNode value(JsonNode schema) {
        return Json.of("{'if': {'$ref': '#/$defs/unresolved'}, 'else': '?'}", schema);
    }

    private static ObjectNode lookupKeys() {
        ObjectNode keys = Json.object();
        for (String key : LookupMarker.KEYS) {
            keys.set(
                    key,
                    switch (key) {
                        case "ip" -> words(Ip.values());
                        case "self" -> words(Self.values());
                        case "one", "optional" -> yesOrNo();
                        case "labels" -> Json.of("{'type': 'object', 'additionalProperties': '?'}", scalar());
                        default -> scalar();
                    });
        }
        return KeyDescriptions.of("lookup", keys);
    }

    private static ObjectNode words(Enum<?>[] constants) {
        return Json.object(
                "enum",
                Arrays.stream(constants)
                        .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                        .toList());
    }

    /** A scalar of any type, because suil reads it as a string. */
    static ObjectNode scalar() {
        return Json.of("{'type': ['string', 'number', 'boolean']}");
    }

    /** A scalar or a list of scalars. */
    static ObjectNode scalars() {
        return Json.of("{'type': ['string', 'number', 'boolean', 'array'], 'items': '?'}", scalar());
    }

    /** A boolean, or one of the words that suil accepts as a boolean. Editors suggest the words. */
    static ObjectNode yesOrNo() {
        return Json.of("{'anyOf': ['?', {'enum': '?'}]}", booleanOrWord(), TRUE_AND_FALSE);
    }

    /** A boolean, or one of the words that suil accepts as a boolean. */
    static ObjectNode booleanOrWord() {
        return Json.of(
                "{'type': ['boolean', 'string'], 'pattern': '?', 'patternErrorMessage': '?'}",
                anyCase(TRUE_AND_FALSE),
                Messages.text("SchemaParts.expectedBoolean"));
    }

    /** One of {@code words}, in upper or lower case. */
    static ObjectNode oneOf(List<String> words) {
        return Json.of("{'anyOf': [{'enum': '?'}, {'type': 'string', 'pattern': '?'}]}", words, anyCase(words));
    }

    private static String anyCase(List<String> words) {
        StringBuilder pattern = new StringBuilder("^(");
        for (String word : words) {
            pattern.append(pattern.length() == 2 ? "" : "|");
            word.chars()
                    .forEach(c -> pattern.append('[')
                            .append((char) c)
                            .append(Character.toUpperCase((char) c))
                            .append(']'));
        }
        return pattern.append(")$").toString();
    }

    /** A number that may be written as a string. */
    static ObjectNode number(String type, int least, int most, String pattern) {
        return Json.object(
                "type", List.of(type, "string"), "minimum", least, "maximum", most, "pattern", "^" + pattern + "$");
    }

    /** The pattern for the name of a role or a label. */
    static String namePattern() {
        return "^" + NAME + "$";
    }

    /** The pattern for the name of a module. */
    static String modulePattern() {
        return "^(?!(" + String.join("|", Names.RESERVED) + ")$)" + NAME + "$";
    }

    /** A name. Editors suggest the {@code known} names. */
    static ObjectNode name(String pattern, List<String> known) {
        ObjectNode schema = Json.of("{'type': ['string', 'number'], 'pattern': '?'}", pattern);
        return known.isEmpty() ? schema : Json.of("{'anyOf': [{'enum': '?'}, '?']}", known, schema);
    }

    /** A list of modules. */
    static ObjectNode moduleNames(List<String> known) {
        return Json.of("{'type': 'array', 'items': '?'}", name(modulePattern(), known));
    }

    /** A list, or null. */
    static ObjectNode optionalList(JsonNode items) {
        return Json.of("{'type': ['array', 'null'], 'items': '?'}", items);
    }

    /** An object that has only {@code properties}. */
    static ObjectNode closed(ObjectNode properties) {
        return Json.of("{'type': 'object', 'properties': '?', 'additionalProperties': false}", properties);
    }

    static ObjectNode deployment() {
        return value(settings(List.of(DeploymentKey.values())))
                .put("description", Messages.text("SchemaParts.deployment"));
    }

    private static ObjectNode settings(List<DeploymentKey> known) {
        ObjectNode keys = Json.object();
        for (DeploymentKey key : known) {
            keys.set(key.key(), value(deployment(key.takes())));
        }
        return closed(KeyDescriptions.of("deployment", keys));
    }

    private static ObjectNode seconds() {
        return number("number", 0, 1_000_000, "[0-9]{1,7}(\\.[0-9]{1,3})?");
    }

    private static ObjectNode deployment(Takes takes) {
        return switch (takes) {
            case TEXT, CREDENTIAL -> scalar();
            case TEXTS -> scalars();
            case BOOLEAN -> yesOrNo();
            case PORT -> number("integer", 1, 65_535, "[0-9]{1,5}");
            case COUNT -> number("integer", 0, 9999, "[0-9]{1,4}");
            case SECONDS -> seconds();
            case WAIT -> Json.object("anyOf", Json.array(yesOrNo(), seconds()));
            case CONNECTOR -> oneOf(List.of("ssh", "openssh", "local", "none"));
            case LOGIN ->
                settings(Arrays.stream(DeploymentKey.values())
                        .filter(DeploymentKey::isLogin)
                        .toList());
            case FAILURE -> oneOf(List.of("restore", "keep"));
            case PRUNING -> Json.object("anyOf", Json.array(yesOrNo(), oneOf(List.of("reviewed"))));
            case SUDO -> Json.object("anyOf", Json.array(yesOrNo(), oneOf(List.of("auto"))));
        };
    }
}
