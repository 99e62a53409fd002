package dev.suil.ssh.internal.nix;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.data.LabelMap;
import dev.suil.internal.json.PublicTree;
import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.nixos.NixosResource;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Evaluates Nix files and flakes with the public data of all nodes. Each call starts a process. Thread-safe. */
public final class NixEvaluation {

    private static final long MEMORY_EACH = 2L << 30;

    private final JsonMapper mapper = new JsonMapper();
    private final NixProgram program;
    private final Path data;

    /**
     * A system that is not built yet.
     *
     * @param path the store path that it will have
     * @param tests the derivations of its tests, by name
     */
    public record Evaluated(String derivation, String path, Map<String, String> tests) {}

    /** @param whole all nodes in the workspace */
    public NixEvaluation(NixProgram program, Directory whole) {
        this.program = program;
        this.data = program.file();
        ObjectNode nodes = mapper.createObjectNode();
        for (Node node : whole.nodes()) {
            ObjectNode one = nodes.putObject(node.name()).put("role", node.role());
            one.set("labels", mapper.valueToTree(LabelMap.written(node.labels())));
            if (node.provisional()) {
                one.putNull("os");
            } else {
                node.osValues().forEach(one.putObject("os")::put);
            }
            one.set("data", PublicTree.of(node.data()));
        }
        try {
            mapper.writeValue(data.toFile(), nodes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The number of parallel evaluations that this machine's cores and memory can support. */
    public static int workers() {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return (int) Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(), memory / MEMORY_EACH));
    }

    /** @param tests whether to evaluate the tests too, which can take longer than the system */
    public Evaluated system(String node, NixosResource resource, boolean tests) throws NixException {
        ProcessBuilder nix = resource.fields()
                .flake()
                .map(flake -> ofFlake(flake, resource.source()))
                .orElseGet(() -> ofFile(resource.source()));
        nix.environment().put("SUIL_NIX_NODE", node);
        nix.environment().put("SUIL_NIX_TESTS", tests ? "yes" : "");
        nix.environment().put("SUIL_NIX_NO_SYSTEM", Messages.text("NixEvaluation.noSystem"));
        JsonNode result = evaluate(nix, Bundled.text(NixEvaluation.class, "system.nix"));
        Map<String, String> named = new TreeMap<>();
        result.path("tests")
                .properties()
                .forEach(test -> named.put(test.getKey(), test.getValue().asText()));
        return new Evaluated(
                result.path("derivation").asText(), result.path("path").asText(), named);
    }

    /**
     * Evaluates the {@code exports} that refer to a Nix file.
     *
     * @throws SuilException with a problem for each export that fails
     */
    public static Map<String, JsonNode> exports(Path workspace, Directory whole, Map<String, Value> exports) {
        Map<String, Scalar> files = new LinkedHashMap<>();
        exports.forEach((name, export) -> CommonFile.nixFile(export).ifPresent(file -> files.put(name, file)));
        Map<String, JsonNode> results = new LinkedHashMap<>();
        if (files.isEmpty()) {
            return results;
        }
        List<Problem> problems = new ArrayList<>();
        try (NixProgram program = new NixProgram(() -> false)) {
            NixEvaluation evaluation = new NixEvaluation(program, whole);
            files.forEach((name, file) -> {
                try {
                    results.put(name, evaluation.evaluate(ofFile(workspace.resolve(file.text())), """
                            export: with builtins; export { nodes = fromJSON (readFile (getEnv "SUIL_NIX_DATA")); }
                            """));
                } catch (NixException e) {
                    problems.add(problem(file.origin(), e.errors()).withPath(KeyPath.of("exports", name)));
                }
            });
        }
        SuilException.throwIfAny(problems);
        return results;
    }

    /** Converts evaluation errors to a {@code Problem}. Nix prints the cause last, after the calls that led to it. */
    public static Problem problem(@Nullable Origin place, String errors) {
        List<String> lines = new ArrayList<>(
                errors.lines().map(line -> line.replaceFirst("^ {7}", "")).toList());
        lines.removeIf(line -> line.equals("error:") || line.contains("--show-trace"));
        int cause = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).startsWith("error:"))
                .max()
                .orElse(0);
        List<String> details = new ArrayList<>(lines.stream().skip(cause + 1L).toList());
        if (details.stream().noneMatch(line -> line.strip().startsWith("at "))) {
            lines.stream()
                    .limit(cause)
                    .map(String::strip)
                    .filter(line -> line.startsWith("at /"))
                    .reduce((outer, inner) -> inner)
                    .ifPresent(details::add);
        }
        return Problem.of(
                        ProblemCode.NIXOS_EVALUATE,
                        place,
                        Messages.text("NixEvaluation.failed", lines.isEmpty() ? errors : lines.get(cause)))
                .withHint(details.isEmpty() ? null : String.join("\n  ", details));
    }

    private static ProcessBuilder ofFile(Path file) {
        ProcessBuilder nix = NixProgram.nix("eval", "--expr", "import (/. + builtins.getEnv \"SUIL_NIX_FILE\")");
        nix.environment().put("SUIL_NIX_FILE", file.toAbsolutePath().toString());
        return nix;
    }

    /** A flake must have a complete lock file: otherwise two runs could build different systems. */
    private static ProcessBuilder ofFlake(String flake, Path folder) {
        String output = flake.contains("#") ? flake : flake + "#nixosConfigurations";
        return NixProgram.nix("eval", "--no-update-lock-file", output).directory(folder.toFile());
    }

    private JsonNode evaluate(ProcessBuilder nix, String function) throws NixException {
        nix.command().addAll(List.of("--impure", "--json", "--apply", function));
        nix.environment().put("SUIL_NIX_DATA", data.toString());
        try {
            return mapper.readTree(run(nix));
        } catch (JsonProcessingException e) {
            throw new NixException(e.getOriginalMessage());
        }
    }

    /** Nix gives up if another evaluation is just creating the database of a new store. */
    private String run(ProcessBuilder nix) throws NixException {
        try {
            return program.run(nix);
        } catch (NixException e) {
            if (!e.errors().contains("db.sqlite' is busy")) {
                throw e;
            }
            return program.run(nix);
        }
    }
}
