package dev.suil.internal.template.python;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.value.MarkedText;
import dev.suil.internal.template.value.Undefined;
import dev.suil.internal.yaml.ReadFile;
import dev.suil.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Ansible's filters that read JSON and YAML 1.1. Their errors never quote the input, because it can be a secret. */
final class Documents {

    /** In YAML, no value can contain a line that starts like this. */
    private static final Pattern START = Pattern.compile("(?m)^(?=---(\\s|\\z))");

    private Documents() {}

    static void addTo(Builtin.Table filters) {
        filters.add("from_json", "", (x, args) -> json(Python.string(x)));
        filters.add(
                "from_yaml",
                "",
                (x, args) -> MarkedText.unmarked(x) instanceof String text ? yaml(text, 0) : Undefined.used(x));
        filters.add(
                "from_yaml_all",
                "",
                (x, args) -> MarkedText.unmarked(x) instanceof String text ? all(text) : Undefined.used(x));
    }

    private static @Nullable Object json(String text) {
        int line = 1;
        try (JsonParser json = new JsonFactory().createParser(text)) {
            if (json.nextToken() != null) {
                Object value = value(json);
                if (json.nextToken() == null) {
                    return value;
                }
                line = json.currentLocation().getLineNr();
            }
        } catch (JsonProcessingException e) {
            line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalArgumentException(Messages.text("Documents.notJson", line));
    }

    private static @Nullable Object value(JsonParser json) throws IOException {
        if (json.hasToken(JsonToken.START_OBJECT)) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                map.put(name, value(json));
            }
            return map;
        } else if (json.hasToken(JsonToken.START_ARRAY)) {
            List<@Nullable Object> list = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                list.add(value(json));
            }
            return list;
        }
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            case VALUE_NUMBER_INT -> Numbers.of(json.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> Numbers.parse(json.getText());
            default -> json.getText();
        };
    }

    private static List<@Nullable Object> all(String text) {
        List<@Nullable Object> documents = new ArrayList<>();
        int before = 0;
        for (String part : START.split(text, -1)) {
            if (part.startsWith("---") || !part.lines().allMatch(line -> line.matches("\\s*(#.*)?|%.*"))) {
                documents.add(yaml(part, before));
            }
            before += (int) part.lines().count();
        }
        return documents;
    }

    /** @param before the number of lines of the input before {@code text} */
    private static @Nullable Object yaml(String text, int before) {
        ReadFile read = YamlReader.readAnsible(text.getBytes(StandardCharsets.UTF_8), "");
        if (read.problems().isEmpty()) {
            return value(read.root());
        }
        Origin place = read.problems().get(0).place();
        throw new IllegalArgumentException(
                Messages.text("Documents.notYaml", before + (place == null ? 1 : Math.max(1, place.line()))));
    }

    private static @Nullable Object value(@Nullable Object read) {
        if (read instanceof Mapping mapping) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (int i = 0; i < mapping.entries().size(); i++) {
                map.put(mapping.entries().key(i), value(mapping.entries().value(i)));
            }
            return map;
        } else if (read instanceof Sequence list) {
            return Python.each(list.items(), Documents::value);
        } else if (read instanceof Scalar scalar) {
            return switch (scalar.type()) {
                case TEXT -> scalar.text();
                case NULL -> null;
                case BOOLEAN -> scalar.isTrue();
                case INTEGER, FLOAT -> number(scalar);
            };
        }
        throw new IllegalArgumentException(Messages.text("Documents.secret"));
    }

    /** YAML 1.1 reads 0644 in base 8, and 1:30 in base 60. */
    private static Object number(Scalar scalar) {
        String text = scalar.text().replace("_", "");
        if (scalar.type() == Scalar.Type.INTEGER && text.matches("[-+]?\\d+(:\\d+)*")) {
            int radix = text.matches("[-+]?0[0-7]+") ? 8 : 10;
            BigInteger sum = BigInteger.ZERO;
            for (String part : text.split(":", -1)) {
                sum = sum.multiply(BigInteger.valueOf(60)).add(new BigInteger(part, radix).abs());
            }
            return Numbers.of(text.startsWith("-") ? sum.negate() : sum);
        }
        Double real = Numbers.parse(text);
        if (real == null) {
            throw new IllegalArgumentException(Messages.text("Documents.number"));
        }
        return real;
    }
}
