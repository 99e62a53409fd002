package dev.suil.ssh.internal.nix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Value;
import dev.suil.internal.json.PublicTree;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.data.LabelMap;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.nixos.NixosResource;
import dev.suil.internal.types.nixos.NixosType;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.problem.Problem;
import dev.suil.resource.Bytes;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Evaluates Nix files and flakes with the public data of all nodes. Each call starts a process. Thread-safe. */
public final class NixEvaluation {

    private static final long MEMORY_EACH = 2L << 30;

    private final JsonMapper mapper = new JsonMapper();
    private final NixProgram program;
    private final Path data;
    private final String digest;
    private final HostNames names;
    private final @Nullable NixPlan plan;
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

    /**
     * @param whole all nodes in the workspace
     * @param plan the plan of the workspace; null for none
     */
    NixEvaluation(NixProgram program, Directory whole, @Nullable NixPlan plan) {
        this.program = program;
        this.plan = plan;
        this.names = new HostNames(whole.nodes().stream().map(Node::name).toList());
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
            byte[] json = mapper.writeValueAsBytes(nodes);
            Files.write(data, json);
            this.digest = Bytes.of(json).sha256();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The number of parallel evaluations: {@code wanted}, or for 0 what this machine's cores and memory support. */
    static int workers(int wanted) {
        if (wanted > 0) {
            return wanted;
        }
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
            return system(node, NixCall.ofFile(resource.source()), tests, false);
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
        ObjectNode settings = mapper.createObjectNode()
                .put("name", node)
                .put("short", names.shortest(node))
                .put("host", plan == null ? null : plan.host(node).orElse(null))
                .put("withTests", tests);
        settings.putObject("errors")
                .put("noSystem", Messages.text("NixEvaluation.noSystem"))
                .put("notThePlan", Messages.text("NixEvaluation.notThePlan"))
                .put(
                        "notInPlan",
                        plan == null
                                ? Messages.text("NixEvaluation.noPlan")
                                : Messages.text("NixEvaluation.notInPlan"));
        // Tells the user which process belongs to which node.
        nix.environment().put("SUIL_NIX_NODE", node);
        JsonNode result = new NixCall(program)
                .apply(
                        nix,
                        "(%s) (builtins.fromJSON %s) %s (%s)"
                                .formatted(
                                        Bundled.text(NixEvaluation.class, "system.nix"),
                                        NixCall.quoted(settings.toString()),
                                        NixPlan.READER,
                                        nodes(pure)),
                        pure);
        Map<String, String> named = new TreeMap<>();
        result.path("tests")
                .properties()
                .forEach(test -> named.put(test.getKey(), test.getValue().asText()));
        return new Evaluated(
                result.path("derivation").asText(), result.path("path").asText(), named, null);
    }

    /**
     * The expression for the data of all nodes. Pure evaluation reads a file only by its digest, and copies it to the
     * store when the flake uses it.
     */
    private String nodes(boolean pure) {
        String file = pure
                ? "(fetchurl { name = \"suil-nodes.json\"; url = %s; sha256 = %s; })"
                        .formatted(NixCall.quoted(data.toUri().toASCIIString()), NixCall.quoted(digest))
                : NixCall.quoted(data.toString());
        return "with builtins; fromJSON (readFile " + file + ")";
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
     * Evaluates the {@code exports} that refer to a Nix file. The export of the plan is its {@code infra}.
     *
     * @throws SuilException with a problem for each export that fails
     */
    public static Map<String, JsonNode> exports(
            LayeredWorkspace workspace, Directory whole, Map<String, Value> exports, ChildEnvironment children) {
        Map<String, Scalar> files = new LinkedHashMap<>();
        exports.forEach((name, export) -> CommonFile.nixFile(export).ifPresent(file -> files.put(name, file)));
        Map<String, JsonNode> results = new LinkedHashMap<>();
        if (files.isEmpty()) {
            return results;
        }
        List<Problem> problems = new ArrayList<>();
        try (NixProgram program = new NixProgram(() -> false, children)) {
            NixEvaluation evaluation = new NixEvaluation(program, whole, null);
            Scalar plan = workspace.data().common().nixPlan();
            files.forEach((name, file) -> {
                try {
                    String function = plan != null && plan.text().equals(file.text())
                            ? NixPlan.function("infra")
                            : "export: export { nodes = " + evaluation.nodes(false) + "; }";
                    ProcessBuilder nix = NixCall.ofFile(workspace.root().resolve(file.text()));
                    results.put(name, new NixCall(program).apply(nix, function, false));
                } catch (NixException e) {
                    problems.add(
                            NixProblems.ofEvaluation(file.origin(), e.errors()).withPath(KeyPath.of("exports", name)));
                }
            });
        }
        SuilException.throwIfAny(problems);
        return results;
    }
}
