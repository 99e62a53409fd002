package dev.suil.internal.validate;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.suil.OpenWorkspace.Checked;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.JsonTrees;
import dev.suil.internal.json.ProblemsJson;
import dev.suil.internal.json.RecordJson;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link Checked}. */
public record CheckResult(
        int nodes, int modules, List<String> unchecked, List<Problem> problems, List<Problem> warnings)
        implements Checked {

    public CheckResult {
        unchecked = List.copyOf(unchecked);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    @Override
    public Map<String, @Nullable Object> toJava() {
        return JsonTrees.object(this::fields);
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.object(out, this::fields);
    }

    private void fields(JsonGenerator json) throws IOException {
        ProblemsJson.write("problems", problems, json);
        ProblemsJson.write("warnings", warnings, json);
        RecordJson.field("unchecked", unchecked, json);
    }
}
