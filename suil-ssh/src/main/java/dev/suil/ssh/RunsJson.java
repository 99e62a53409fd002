package dev.suil.ssh;

import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.RecordJson;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Past runs as the JSON of {@code suil runs}. Each method flushes {@code out}, but does not close it. */
public final class RunsJson {

    private RunsJson() {}

    /** Writes {@code {"runs": [..]}}. Each run has its name and the content of its run.json. */
    public static void list(List<PastRun> runs, OutputStream out) throws IOException {
        write(Map.of("runs", runs.stream().map(PastRun::toJava).toList()), out);
    }

    /** Writes a run with the records of {@code nodes}. */
    public static void show(PastRun run, List<String> nodes, OutputStream out) throws IOException {
        Map<String, @Nullable Object> json = run.toJava();
        json.put(
                "records",
                nodes.stream()
                        .flatMap(node -> run.node(node).stream())
                        .map(NodeRecord::toJava)
                        .toList());
        write(json, out);
    }

    /** Writes the nodes that differ between two runs. */
    public static void diff(RunsDiff diff, OutputStream out) throws IOException {
        write(diff.toJava(), out);
    }

    private static void write(Object value, OutputStream out) throws IOException {
        JsonOutput.document(out, json -> RecordJson.write(value, json));
    }
}
