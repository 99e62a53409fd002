package dev.suil.internal.check.diff;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a {@link WorkspaceDiff}. */
public final class DiffJson {

    private DiffJson() {}

    public static void fields(WorkspaceDiff diff, JsonGenerator json) throws IOException {
        json.writeNumberField("compared", diff.compared());
        json.writeFieldName("nodes");
        RecordJson.write(diff.nodes(), json);
        json.writeArrayFieldStart("differences");
        for (Difference difference : diff.differences()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("kind", difference.kind().toString());
            fields.put("module", difference.module());
            fields.put("subject", difference.subject());
            fields.put("details", difference.details());
            fields.put("handlers", difference.handlers());
            fields.put("doubt", difference.doubt());
            fields.put("risk", difference.risk());
            fields.put("causes", difference.causes());
            fields.put("nodes", difference.nodes());
            RecordJson.write(fields, json);
        }
        json.writeEndArray();
        ProblemsJson.write("problems", diff.problems(), json);
        ProblemsJson.write("warnings", diff.warnings(), json);
    }
}
