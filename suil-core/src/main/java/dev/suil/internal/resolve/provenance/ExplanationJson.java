package dev.suil.internal.resolve.provenance;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.data.Value;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.PublicJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.internal.support.data.LookupMarker;
import dev.suil.internal.yaml.WrittenText;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Explanations as JSON. A layer's contribution is a string, because it can contain tags and lookups. Values are JSON.
 */
final class ExplanationJson {

    private ExplanationJson() {}

    /** Writes the fields of the whole document. */
    static void fields(Explanations explanations, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("explanations");
        for (NodeExplanation explanation : explanations.list()) {
            json.writeStartObject();
            json.writeStringField("node", explanation.node());
            part(explanation.root(), true, json);
            if (!explanation.references().isEmpty()) {
                json.writeArrayFieldStart("references");
                for (Part reference : explanation.references()) {
                    json.writeStartObject();
                    part(reference, true, json);
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            if (explanations.allLayers()) {
                json.writeArrayFieldStart("sought");
                for (LayerLookup layer : explanation.layers()) {
                    json.writeStartObject();
                    layer(layer, json);
                    json.writeStringField("state", word(layer.state()));
                    json.writeEndObject();
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        ProblemsJson.writeBeside("problems", explanations.problems(), json);
    }

    private static void part(Part part, boolean whole, JsonGenerator json) throws IOException {
        json.writeStringField("path", part.path().toString());
        json.writeArrayFieldStart("layers");
        for (Contribution contribution : part.contributions()) {
            write(contribution, json);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("lookups");
        for (Lookup lookup : part.lookups()) {
            write(lookup, json);
        }
        json.writeEndArray();
        Value value = part.value();
        if (whole || part.parts().isEmpty()) {
            json.writeFieldName("value");
            value(value, json);
        }
        json.writeArrayFieldStart("parts");
        for (Part inner : part.parts()) {
            json.writeStartObject();
            part(inner, false, json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void value(@Nullable Value value, JsonGenerator json) throws IOException {
        if (value == null) {
            json.writeNull();
        } else {
            PublicJson.write(value, json);
        }
    }

    private static void write(Contribution part, JsonGenerator json) throws IOException {
        json.writeStartObject();
        DirectoryJson.place(part.place(), json);
        json.writeStringField("effect", word(part.effect()));
        json.writeStringField("tag", part.tag() == null ? null : part.tag().toString());
        json.writeStringField("written", part.deletes() ? null : WrittenText.of(part.written()));
        json.writeObjectFieldStart("layer");
        layer(part.layer(), json);
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void layer(LayerLookup layer, JsonGenerator json) throws IOException {
        json.writeStringField("file", layer.file());
        json.writeStringField("pattern", layer.pattern());
        json.writeStringField("module", layer.module());
        json.writeStringField("required_by", layer.requiredBy());
    }

    private static void write(Lookup lookup, JsonGenerator json) throws IOException {
        LookupMarker marker = lookup.marker();
        json.writeStartObject();
        DirectoryJson.place(marker.origin(), json);
        json.writeStringField("field", marker.field().toString());
        json.writeStringField("nodes", marker.nodes());
        json.writeStringField("role", marker.role());
        json.writeStringField("ip", word(marker.ip()));
        json.writeStringField("self", word(marker.self()));
        json.writeBooleanField("one", marker.one());
        if (!marker.labels().isEmpty()) {
            RecordJson.field("labels", marker.labels(), json);
        }
        if (marker.optional()) {
            json.writeBooleanField("optional", true);
        }
        if (marker.fact()) {
            json.writeBooleanField("fact", true);
        }
        json.writeArrayFieldStart("answers");
        for (LookupAnswer answer : lookup.answers()) {
            json.writeStartObject();
            json.writeStringField("node", answer.node());
            json.writeArrayFieldStart("values");
            for (Value value : answer.values()) {
                json.writeStartObject();
                json.writeFieldName("value");
                PublicJson.write(value, json);
                DirectoryJson.place(value.origin(), json);
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeArrayFieldStart("skipped");
            for (LookupAnswer.Skip skip : answer.skips()) {
                json.writeStartObject();
                json.writeStringField("reason", word(skip.reason()));
                if (skip.place() != null) {
                    DirectoryJson.place(skip.place(), json);
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
