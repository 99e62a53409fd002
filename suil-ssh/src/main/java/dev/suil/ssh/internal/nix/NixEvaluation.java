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
import dev.suil.internal.types.nixos.NixosType;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Evaluates Nix files and flakes with the public data of all nodes. Each call starts a process. Thread-safe. */
public final class NixEvaluation {

    private static final long MEMORY_EACH = 2L << 30;

    private final JsonMapper mapper = new JsonMapper();
    private final NixProgram program;
    private final Path data;
    private final String digest;

    /** How many nodes have each name without a domain. */
    private final Map<String, Integer> shortNames = new HashMap<>();

    private final Map<List<Object>, NixFlake> flakes = new ConcurrentHashMap<>();

    /**
     * A system that is not built yet.
     *
     * @param path the store path that it will have
     * @param tests the derivations of its tests, by name
     * @param impurity why its flake needs impure evaluation; null if there is nothing to warn about
     */
    public record Evaluated(
            String derivation,
            String path,
            Map<String, String> tests,
            @Nullable String impurity) {

        private Evaluated because(String reason) {
            return new Evaluated(derivation, path, tests, reason);
        }
    }

    /** @param whole all nodes in the workspace */
    public NixEvaluation(NixProgram program, Directory whole) {
        this.program = program;
        this.data = program.file();
        ObjectNode nodes = mapper.createObjectNode();
        for (Node node : whole.nodes()) {
            shortNames.merge(shortName(node.name()), 1, Integer::sum);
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
            byte[] json = mapper.writeValueAsBytes(nodes);
            Files.write(data, json);
            this.digest = Bytes.of(json).sha256();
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

    /**
     * Evaluates a node's system. A flake is evaluated purely, unless that fails or leaves out what its own files read.
     *
     * @param tests whether to evaluate the tests too, which can take longer than the system
     */
    public Evaluated system(String node, NixosResource resource, boolean tests) throws NixException {
        NixosType fields = resource.fields();
        if (fields.flake().isEmpty()) {
            return system(node, ofFile(resource.source()), tests, false);
        }
        NixFlake flake = flakes.computeIfAbsent(
                List.of(fields.flake().get(), resource.source()),
                key -> NixFlake.of(program, fields.flake().get(), resource.source()));
        if (fields.impure().isPresent()) {
            return system(node, flake.evaluation(), tests, !fields.impure().get());
        }
        Evaluated pure;
        try {
            pure = system(node, flake.evaluation(), tests, true);
        } catch (NixException e) {
            return system(node, flake.evaluation(), tests, false).because(cause(e.errors()));
        }
        if (flake.quietRead().isEmpty()) {
            return pure;
        }
        Evaluated impure = system(node, flake.evaluation(), tests, false);
        return impure.equals(pure) ? pure : impure.because(flake.quietRead().get());
    }

    private Evaluated system(String node, ProcessBuilder nix, boolean tests, boolean pure) throws NixException {
        String shortName = shortName(node);
        ObjectNode settings = mapper.createObjectNode()
                .put("name", node)
                .put("short", shortNames.getOrDefault(shortName, 0) == 1 ? shortName : node)
                .put("withTests", tests)
                .put("noSystem", Messages.text("NixEvaluation.noSystem"));
        // Tells the user which process belongs to which node.
        nix.environment().put("SUIL_NIX_NODE", node);
        JsonNode result = evaluate(
                nix,
                "(%s) (builtins.fromJSON %s) (%s)"
                        .formatted(
                                Bundled.text(NixEvaluation.class, "system.nix"),
                                quoted(settings.toString()),
                                nodes(pure)),
                pure);
        Map<String, String> named = new TreeMap<>();
        result.path("tests")
                .properties()
                .forEach(test -> named.put(test.getKey(), test.getValue().asText()));
        return new Evaluated(
                result.path("derivation").asText(), result.path("path").asText(), named, null);
    }

    private static String shortName(String node) {
        return node.split("\\.", 2)[0];
    }

    /**
     * The expression for the data of all nodes. Pure evaluation reads a file only by its digest, and copies it to the
     * store when the flake uses it.
     */
    private String nodes(boolean pure) {
        String file = pure
                ? "(fetchurl { name = \"suil-nodes.json\"; url = %s; sha256 = %s; })"
                        .formatted(quoted(data.toUri().toASCIIString()), quoted(digest))
                : quoted(data.toString());
        return "with builtins; fromJSON (readFile " + file + ")";
    }

    private static String quoted(String text) {
        return '"' + text.replaceAll("[\\\\\"$]", "\\\\$0") + '"';
    }

    /** The line of Nix's output that names the cause of an error. */
    private static String cause(String errors) {
        return errors.substring(Math.max(0, errors.lastIndexOf("error: ")))
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^error: ", "")
                .replace(" (use '--impure' to override)", "");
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
                    String call = "export: export { nodes = " + evaluation.nodes(false) + "; }";
                    results.put(name, evaluation.evaluate(ofFile(workspace.resolve(file.text())), call, false));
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

    private JsonNode evaluate(ProcessBuilder nix, String function, boolean pure) throws NixException {
        nix.command().addAll(List.of(pure ? "--pure-eval" : "--impure", "--json", "--apply", function));
        try {
            return mapper.readTree(run(nix));
        } catch (JsonProcessingException e) {
            throw new NixException(e.getOriginalMessage());
        }
    }

    /** Nix gives up if another evaluation is just creating one of its databases. */
    private String run(ProcessBuilder nix) throws NixException {
        try {
            return program.run(nix);
        } catch (NixException e) {
            if (!e.errors().contains(".sqlite' is busy")) {
                throw e;
            }
            return program.run(nix);
        }
    }
}
