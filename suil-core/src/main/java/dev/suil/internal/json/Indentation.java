package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Puts each member on a line of its own, indented by two spaces. It encodes each line break only once. */
final class Indentation implements PrettyPrinter {

    private static final SerializedString COLON = new SerializedString(": ");

    private final List<SerializedString> breaks = new ArrayList<>();
    private int depth;

    private void newLine(JsonGenerator json) throws IOException {
        while (breaks.size() <= depth) {
            breaks.add(new SerializedString("\n" + "  ".repeat(breaks.size())));
        }
        json.writeRaw(breaks.get(depth));
    }

    private void start(JsonGenerator json, char bracket) throws IOException {
        json.writeRaw(bracket);
        depth++;
    }

    private void next(JsonGenerator json) throws IOException {
        json.writeRaw(',');
        newLine(json);
    }

    private void end(JsonGenerator json, int members, char bracket) throws IOException {
        depth--;
        if (members > 0) {
            newLine(json);
        }
        json.writeRaw(bracket);
    }

    @Override
    public void writeRootValueSeparator(JsonGenerator json) throws IOException {
        json.writeRaw(' ');
    }

    @Override
    public void writeStartObject(JsonGenerator json) throws IOException {
        start(json, '{');
    }

    @Override
    public void beforeObjectEntries(JsonGenerator json) throws IOException {
        newLine(json);
    }

    @Override
    public void writeObjectFieldValueSeparator(JsonGenerator json) throws IOException {
        json.writeRaw(COLON);
    }

    @Override
    public void writeObjectEntrySeparator(JsonGenerator json) throws IOException {
        next(json);
    }

    @Override
    public void writeEndObject(JsonGenerator json, int members) throws IOException {
        end(json, members, '}');
    }

    @Override
    public void writeStartArray(JsonGenerator json) throws IOException {
        start(json, '[');
    }

    @Override
    public void beforeArrayValues(JsonGenerator json) throws IOException {
        newLine(json);
    }

    @Override
    public void writeArrayValueSeparator(JsonGenerator json) throws IOException {
        next(json);
    }

    @Override
    public void writeEndArray(JsonGenerator json, int members) throws IOException {
        end(json, members, ']');
    }
}
