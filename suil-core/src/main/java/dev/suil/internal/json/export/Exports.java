package dev.suil.internal.json.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.json.DirectoryJson;
import dev.suil.internal.json.JsonOutput;
import dev.suil.internal.json.PublicTree;
import dev.suil.internal.json.export.JqExpression.JqException;
import dev.suil.internal.support.problem.Problems;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Evaluates the jq expressions under {@code exports} in {@code common.yaml}. Their input is the JSON from
 * {@code suil config --json}, in which every node also has {@code data}: all its merged data, including data for
 * modules that it does not have. Expressions cannot read the environment or the plain text of secrets.
 */
public final class Exports {

    /** The time limit for one expression. */
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private Exports() {}

    /**
     * Evaluates each of {@code expressions}, and returns the results by name, in the same order.
     *
     * @param expressions jq expressions by name, as written; the exports that Nix evaluates are left out
     * @throws SuilException with an {@link ProblemCode#EXPORT_BAD} problem for every expression that is not valid,
     *     fails, times out, or does not return exactly one value
     */
    public static ObjectNode evaluate(Directory directory, Map<String, ? extends Value> expressions) {
        return evaluate(directory, expressions, LIMIT);
    }

    static ObjectNode evaluate(Directory directory, Map<String, ? extends Value> expressions, Duration limit) {
        Problems problems = new Problems();
        List<Compiled> compiled = new ArrayList<>();
        expressions.forEach((name, export) -> {
            if (!(export instanceof Scalar written)) {
                return;
            }
            try {
                compiled.add(new Compiled(name, written, JqExpression.compile(written.text())));
            } catch (JqException e) {
                problems.add(problem(name, written, e));
            }
        });
        ObjectNode results = JsonNodeFactory.instance.objectNode();
        if (!compiled.isEmpty()) {
            JsonNode input = input(directory);
            for (Compiled export : compiled) {
                try {
                    results.set(export.name(), export.expression().ask(input, limit));
                } catch (JqException e) {
                    problems.add(problem(export.name(), export.written(), e));
                }
            }
        }
        SuilException.throwIfAny(problems.list());
        return results;
    }

    private record Compiled(String name, Scalar written, JqExpression expression) {}

    private static Problem problem(String name, Scalar written, JqException e) {
        return Problem.of(ProblemCode.EXPORT_BAD, written.origin(), String.valueOf(e.getMessage()))
                .withPath(KeyPath.of("exports", name))
                .withHint(e.hint());
    }

    private static JsonNode input(Directory directory) {
        JsonMapper mapper = new JsonMapper();
        ObjectNode input = read(mapper, json -> DirectoryJson.head(directory, json));
        ArrayNode nodes = input.putArray("nodes");
        for (Node node : directory.nodes()) {
            ObjectNode fields = read(mapper, json -> DirectoryJson.nodeHead(node, json));
            fields.set("config", PublicTree.of(node.config()));
            fields.set("data", PublicTree.of(node.data()));
            nodes.add(fields);
        }
        return input;
    }

    private static ObjectNode read(JsonMapper mapper, JsonOutput.Content fields) {
        try {
            return (ObjectNode) mapper.readTree(JsonOutput.bytes(fields));
        } catch (IOException e) {
            throw new UncheckedIOException("JSON in memory cannot fail", e);
        }
    }
}
