package dev.suil.ssh.internal.nix;

import com.fasterxml.jackson.databind.JsonNode;
import dev.suil.SuilException;
import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.internal.files.DiskFolder;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.internal.nix.NixProgram.NixException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The deploy plan that {@code nix_plan} in common.yaml names. Thread-safe. */
final class NixPlan {

    /** The Nix function that takes a plan, and returns its parts. */
    static final String READER = "(" + Bundled.text(NixPlan.class, "plan.nix") + ")";

    private final NixCall call;
    private final Path file;
    private final Origin place;
    private final Map<String, String> hostOfNode = new HashMap<>();
    private final Set<String> withoutNode = new TreeSet<>();

    private NixPlan(NixCall call, Path file, Origin place, List<String> nodes) throws NixException {
        this.call = call;
        this.file = file;
        this.place = place;
        read("hosts").forEach(host -> withoutNode.add(host.asText()));
        HostNames names = new HostNames(nodes);
        for (String node : nodes) {
            Stream.of(node, names.shortest(node))
                    .filter(withoutNode::contains)
                    .findFirst()
                    .ifPresent(host -> hostOfNode.put(node, host));
        }
        withoutNode.removeAll(Set.copyOf(hostOfNode.values()));
    }

    /**
     * Reads the names of the plan's hosts, but evaluates none of them.
     *
     * @return empty if the workspace has no plan
     * @throws SuilException if the plan cannot be read
     */
    static Optional<NixPlan> of(LayeredWorkspace workspace, NixProgram program) {
        Scalar named = workspace.data().common().nixPlan();
        if (named == null) {
            return Optional.empty();
        }
        Path file = workspace.root().resolve(named.text());
        Problem problem;
        if (DiskFolder.isReal(file) && Files.exists(file)) {
            try {
                return Optional.of(new NixPlan(new NixCall(program), file, named.origin(), workspace.nodeNames()));
            } catch (NixException e) {
                problem = NixProblems.plus(
                        NixProblems.ofEvaluation(named.origin(), e.errors()), Messages.text("NixPlan.shapeHint"));
            }
        } else {
            problem = Problem.of(
                            ProblemCode.WORKSPACE_MISSING_FILE,
                            named.origin(),
                            Messages.text("NixPlan.noFile", named.text()))
                    .withHint(Messages.text("NixPlan.noFileHint"));
        }
        throw new SuilException(List.of(problem.withPath(KeyPath.of("nix_plan"))));
    }

    /** Where common.yaml names the plan. */
    Origin place() {
        return place;
    }

    /** The name of {@code node} in the plan; empty if the plan does not have it. */
    Optional<String> host(String node) {
        return Optional.ofNullable(hostOfNode.get(node));
    }

    /** The hosts of the plan that have no node, sorted. */
    List<String> withoutNode() {
        return new ArrayList<>(withoutNode);
    }

    /** All phases in order, each with whether it has {@code node}. */
    Map<String, Boolean> phases(String node) throws NixException {
        Map<String, Boolean> phases = new LinkedHashMap<>();
        for (JsonNode phase : read("phasesOf " + quotedHost(node))) {
            phases.merge(phase.path("name").asText(), phase.path("hasHost").asBoolean(), Boolean::logicalOr);
        }
        return phases;
    }

    /** Evaluates the system of {@code node}, only to find its errors. */
    void check(String node) throws NixException {
        read("(systemOf " + quotedHost(node) + " false).system.drvPath");
    }

    private String quotedHost(String node) {
        return NixCall.quoted(host(node).orElseThrow());
    }

    private JsonNode read(String part) throws NixException {
        return call.apply(NixCall.ofFile(file), function(part), false);
    }

    /** The Nix function that takes a plan, and returns {@code part}: an expression over the names in plan.nix. */
    static String function(String part) {
        return "plan: with " + READER + " plan; " + part;
    }
}
