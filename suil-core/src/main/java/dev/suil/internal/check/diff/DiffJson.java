package dev.suil.internal.check.diff;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.secret.Redactor;
import dev.suil.resource.Bytes;
import dev.suil.resource.UnknownField;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a {@link WorkspaceDiff}, and the fields of resources. */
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

    /** The value of a resource's field as plain maps and lists. Content appears as its digest. */
    public static Object field(String name, Object value) {
        if (value instanceof UnknownField unknown) {
            return Map.of("unknown", unknown.reason());
        } else if (value instanceof Map<?, ?> map) {
            Map<String, Object> entries = new LinkedHashMap<>();
            map.forEach((key, one) ->
                    entries.put(key.toString(), field(name.isEmpty() ? key.toString() : name + "." + key, one)));
            return entries;
        } else if (value instanceof List<?> items) {
            return items.stream().map(one -> field(name, one)).toList();
        } else if (!(value instanceof Boolean) && PlainSecretMask.hidesField(name)) {
            return Redactor.MARK;
        } else if (value instanceof Bytes content) {
            return "sha256:" + content.sha256();
        }
        return value instanceof String text ? PlainSecretMask.of(text) : value;
    }
}
