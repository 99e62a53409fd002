package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes JSON in the format shared by all documents: UTF-8, indented by two spaces, with a line break at the end. */
public final class JsonOutput {

    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .characterEscapes(new Controls())
            .build();

    private JsonOutput() {}

    /** Also escapes control characters that JSON allows, because a terminal may show the document. */
    private static final class Controls extends CharacterEscapes {
        private static final long serialVersionUID = 1L;
        private static final int[] ASCII = standardAsciiEscapesForJSON();

        static {
            ASCII[0x7f] = ESCAPE_STANDARD;
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ASCII.clone();
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return Character.isISOControl(c) || Character.getType(c) == Character.FORMAT
                    ? new SerializedString(String.format(Locale.ROOT, "\\u%04X", c))
                    : null;
        }
    }

    /** Writes the content of a document. */
    public interface Content {
        void writeTo(JsonGenerator json) throws IOException;
    }

    /** Writes one indented document and flushes {@code out}, which stays open. */
    public static void document(OutputStream out, Content content) throws IOException {
        try (JsonGenerator json = FACTORY.createGenerator(out, JsonEncoding.UTF8)) {
            json.setPrettyPrinter(new Indentation());
            content.writeTo(json);
            json.writeRaw('\n');
        }
        out.flush();
    }

    /** Like {@link #document(OutputStream, Content)}, for an object with the fields that {@code fields} writes. */
    public static void object(OutputStream out, Content fields) throws IOException {
        document(out, inBraces(fields));
    }

    /** An object with these fields, on one line, for a parser to read. */
    public static byte[] bytes(Content fields) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        line(text, inBraces(fields));
        return text.toByteArray();
    }

    private static Content inBraces(Content fields) {
        return json -> {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
        };
    }

    /** Writes a tree as one indented document, and flushes {@code out}, which stays open. */
    public static void document(OutputStream out, JsonNode tree) throws IOException {
        document(out, json -> {
            // Set only here, because loading the mapper takes longer than writing most documents.
            json.setCodec(new JsonMapper());
            json.writeTree(tree);
        });
    }

    /** Writes one document on one line, without a line break at the end, and flushes {@code out}, which stays open. */
    public static void line(OutputStream out, Content content) throws IOException {
        try (JsonGenerator json = FACTORY.createGenerator(out, JsonEncoding.UTF8)) {
            content.writeTo(json);
        }
        out.flush();
    }
}
