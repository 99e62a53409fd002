package dev.suil.internal.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.internal.support.text.Bundled;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The texts that an editor shows for keys, from {@code descriptions.properties}. */
final class KeyDescriptions {

    private static final Properties TEXTS = read();

    private KeyDescriptions() {}

    /** Describes each of {@code keys} that has no description yet, and returns {@code keys}. */
    static ObjectNode of(String section, ObjectNode keys) {
        keys.properties().forEach(key -> {
            String name = section + "." + key.getKey();
            if (key.getValue() instanceof ObjectNode schema && !schema.has("description")) {
                schema.put("description", Objects.requireNonNull(TEXTS.getProperty(name), name));
            }
        });
        return keys;
    }

    private static Properties read() {
        Properties texts = new Properties();
        try {
            texts.load(new StringReader(Bundled.text(KeyDescriptions.class, "descriptions.properties")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }
}
