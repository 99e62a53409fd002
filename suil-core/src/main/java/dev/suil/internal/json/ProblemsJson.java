package dev.suil.internal.json;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes problems as failed commands print them with {@code --json}. All fields are always present, and may be null.
 */
public final class ProblemsJson {

    private ProblemsJson() {}

    /** Writes {@code problems}, and flushes {@code out}, which stays open. */
    public static void write(List<Problem> problems, OutputStream out) throws IOException {
        JsonOutput.object(out, json -> write("problems", problems, json));
    }

    /** Writes {@code problems} as the list {@code field} of an object. */
    public static void write(String field, List<Problem> problems, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart(field);
        for (Problem problem : problems) {
            write(problem, json);
        }
        json.writeEndArray();
    }

    /** Writes {@code problems} into an object that also has results. Writes nothing if there are no problems. */
    public static void writeBeside(String field, List<Problem> problems, JsonGenerator json) throws IOException {
        if (!problems.isEmpty()) {
            write(field, problems, json);
        }
    }

    /** Writes one problem. */
    public static void write(Problem problem, JsonGenerator json) throws IOException {
        json.writeStartObject();
        fields(problem, json);
        json.writeEndObject();
    }

    /** Writes one problem into the current object. */
    public static void fields(Problem problem, JsonGenerator json) throws IOException {
        json.writeStringField("code", problem.code().id());
        json.writeStringField("message", problem.message());
        place(problem.place(), json);
        json.writeStringField("node", problem.node());
        json.writeNumberField("nodes", problem.others());
        KeyPath path = problem.path();
        json.writeStringField("path", path == null || path.isRoot() ? null : path.toString());
        Origin other = problem.other();
        if (other == null) {
            json.writeNullField("other");
        } else {
            json.writeObjectFieldStart("other");
            place(other, json);
            json.writeEndObject();
        }
        json.writeStringField("hint", problem.hint());
    }

    private static void place(@Nullable Origin place, JsonGenerator json) throws IOException {
        json.writeStringField("file", place == null ? null : place.file());
        RecordJson.field("line", place == null || place.line() == 0 ? null : place.line(), json);
        RecordJson.field("column", place == null || place.column() == 0 ? null : place.column(), json);
    }
}
