package dev.suil.internal.resolve.provenance;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Explanation;
import dev.suil.data.Origin;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link Explanation}.
 *
 * @param list one explanation for each node, in run order
 */
public record Explanations(List<NodeExplanation> list, List<Problem> problems, boolean allLayers)
        implements Explanation {

    public Explanations {
        list = List.copyOf(list);
        problems = List.copyOf(problems);
    }

    @Override
    public Map<String, List<Origin>> origins() {
        Map<String, List<Origin>> origins = new LinkedHashMap<>();
        list.forEach(one -> origins.put(
                one.node(),
                one.root().contributions().stream()
                        .map(layer -> one.root().path().isRoot()
                                ? Origin.file(layer.layer().file())
                                : layer.place())
                        .toList()));
        return Collections.unmodifiableMap(origins);
    }

    @Override
    public Explanation withAllLayers() {
        return new Explanations(list, problems, true);
    }

    @JsonValue
    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(json -> ExplanationJson.fields(this, json));
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.object(out, json -> ExplanationJson.fields(this, json));
    }
}
