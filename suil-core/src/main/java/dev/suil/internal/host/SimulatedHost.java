package dev.suil.internal.host;

import dev.suil.data.Origin;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedHandler;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Resource;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host of the testkit, which runs its commands on the machine of the test. It says in {@link #VARIABLE} what belongs
 * to it.
 *
 * @param refuses whether a change to anything else is refused, or only warned about
 * @param allowed absolute folders, and names of resource types
 */
public record SimulatedHost(boolean refuses, List<String> allowed) {

    public static final String VARIABLE = "SUIL_NODE_LIMITS";

    private static final String REFUSE = "refuse";
    private static final String WARN = "warn";

    /** The types that only run what the test's author has written, or change nothing. */
    private static final Set<String> OWN = Set.of("command", "wait_for", "http", "assert", "risk", "run_handlers");

    /** These claims name a part of a path that the same resource claims too. */
    private static final Set<String> PARTS = Set.of("line", "block", "replace", "rotation");

    /** Null for a real host. */
    static @Nullable SimulatedHost parse(String text) {
        if (!text.matches("(refuse|warn)(,([\\w.*+-]|%[0-9A-F]{2})++)++")) {
            return null;
        }
        List<String> words = Stream.of(text.split(",", -1))
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        return new SimulatedHost(words.get(0).equals(REFUSE), words.subList(1, words.size()));
    }

    /** The value of {@link #VARIABLE}. */
    public String text() {
        return (refuses ? REFUSE : WARN)
                + allowed.stream()
                        .map(word -> "," + URLEncoder.encode(word, StandardCharsets.UTF_8))
                        .collect(Collectors.joining());
    }

    /**
     * One problem for each change in {@code plan} that would reach the machine of the test.
     *
     * @param typeOf gives a removal the type of the resource that made its object
     */
    public List<Problem> outside(NodeWork plan, Function<Resource, String> typeOf) {
        List<Problem> problems = new ArrayList<>();
        for (ModuleWork module : plan.modules()) {
            for (PlannedResource resource : module.resources()) {
                String type = typeOf.apply(resource.declared().resource());
                if (!allowed.contains(type)
                        && !allowed.contains(resource.id().type())
                        && !OWN.contains(resource.id().type())
                        && !isInside(resource.declared().resource().footprint().claims())) {
                    problems.add(problem(resource.id(), resource.place(), type));
                }
            }
            for (PlannedHandler handler : module.handlers()) {
                if (HandlerRef.service(handler.handler().name()) != null && !allowed.contains("service")) {
                    problems.add(problem(handler.handler(), null, "service"));
                }
            }
        }
        return problems;
    }

    private boolean isInside(List<Claim> claims) {
        List<Claim> changed = claims.stream().filter(claim -> !onlyUses(claim)).toList();
        return !changed.isEmpty()
                && changed.stream().allMatch(claim -> PARTS.contains(claim.kind()) || isAllowedPath(claim));
    }

    private static boolean onlyUses(Claim claim) {
        return claim.kind().equals(Claim.PATH) && claim.isShared() && claim.backup() == Backup.NOTHING;
    }

    private boolean isAllowedPath(Claim claim) {
        return (claim.kind().equals(Claim.PATH) || claim.kind().equals(Claim.ENTRIES))
                && allowed.stream()
                        .anyMatch(folder -> folder.equals("/")
                                || folder.startsWith("/") && (claim.name() + "/").startsWith(folder + "/"));
    }

    private Problem problem(Object what, @Nullable Origin place, String type) {
        return Problem.of(
                        ProblemCode.MODULE_RESOURCE,
                        place,
                        Messages.text("SimulatedHost.outside", what, allowed.get(0)))
                .withHint(Messages.text("SimulatedHost.outsideHint", type));
    }
}
