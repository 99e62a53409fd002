package dev.suil.ssh.internal.git;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import dev.suil.problem.Problem;
import dev.suil.ssh.GitModules;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of an installation or an update of Git modules. */
record GitResult(boolean update, List<Map<String, Object>> modules, List<Problem> problems, List<Problem> warnings)
        implements GitModules.Result {

    GitResult {
        modules = List.copyOf(modules);
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    /** @param fields names and values in turn */
    static Map<String, Object> row(Object... fields) {
        Map<String, Object> row = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            row.put((String) fields[i], fields[i + 1]);
        }
        return Collections.unmodifiableMap(row);
    }

    @JsonValue
    @Override
    public Map<String, Object> toJava() {
        List<?> errors = problems.stream().map(Problem::toJava).toList();
        return update
                ? row("moved", modules, "problems", errors)
                : row(
                        "modules",
                        modules,
                        "problems",
                        errors,
                        "warnings",
                        warnings.stream().map(Problem::toJava).toList());
    }

    @Override
    public void write(OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(toJava(), json));
    }
}
