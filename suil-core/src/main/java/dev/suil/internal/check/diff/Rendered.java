package dev.suil.internal.check.diff;

import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.check.SavedFacts;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.Declarations;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.resource.DeclaredResource;
import dev.suil.resource.Fact;
import dev.suil.resource.NodeContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a module declares for a node without its host. If it needs a fact that is not saved, it is declared for two
 * made-up hosts, one with everything and one with nothing. What both get does not depend on the fact, as far as is known.
 *
 * @param outcomes one, or two for made-up hosts; none if the module cannot be declared without its host
 * @param unknown why a real host can get something else; null if it cannot
 * @param asks what it would ask its host
 */
record Rendered(List<Declarations> outcomes, @Nullable String unknown, Set<Fact<?, ?>> asks, List<Problem> problems) {

    static final Rendered NOTHING =
            new Rendered(List.of(new Declarations(List.of(), Map.of())), null, Set.of(), List.of());

    /** Differs from {@link HostFacts#orStandIn} in everything but the init system. */
    private static final Map<String, Object> LARGE_HOST = Map.of(
            "hostname",
            "other",
            "kernel",
            "99",
            "cpus",
            512L,
            "memory",
            4_194_304L,
            "addresses",
            List.of("192.0.2.2", "2001:db8::2"),
            "virtualisation",
            "kvm",
            "mounts",
            List.of("/", "/srv"));

    static Rendered of(ModuleCode code, Mapping configuration, NodeContext standIn, SavedFacts saved) {
        LoadedModule loaded = code.loaded();
        if (loaded == null) {
            return NOTHING;
        }
        LoadedModule module = loaded.withoutHost();
        NodeContext node = saved.on(standIn);
        Set<Fact<?, ?>> asks;
        try {
            asks = module.probes(configuration, node);
        } catch (SuilException e) {
            return new Rendered(List.of(), null, Set.of(), e.problems());
        }
        boolean answered = asks.isEmpty() || saved.answers(module, configuration, node);
        boolean hostKnown = !code.readsHost() || !saved.host().isEmpty();
        LoadedModule known = asks.isEmpty() ? module : module.assuming(saved.of(module));
        List<Problem> withSaved = List.of();
        if (answered && hostKnown) {
            try {
                return new Rendered(List.of(declare(known, configuration, node)), null, asks, List.of());
            } catch (SuilException e) {
                if (asks.isEmpty()) {
                    return new Rendered(List.of(), null, asks, e.problems());
                }
                withSaved = e.problems();
                answered = false; // the saved facts may be outdated
            }
        }
        String unknown = answered ? Messages.text("Rendered.hostUnknown") : Messages.text("Rendered.factsUnknown");
        List<Declarations> outcomes = new ArrayList<>();
        List<List<Problem>> failures = new ArrayList<>();
        for (boolean present :
                answered || !module.standIns(true).isEmpty() ? List.of(false, true) : List.<Boolean>of()) {
            try {
                outcomes.add(declare(
                        answered ? known : module.assuming(module.standIns(present)),
                        configuration,
                        present && !hostKnown ? large(node) : node));
            } catch (SuilException e) {
                failures.add(e.problems());
            }
        }
        // An error is the data's if two different sets of facts lead to it.
        failures.add(withSaved);
        List<Problem> all =
                failures.stream().flatMap(found -> found.stream().distinct()).toList();
        List<Problem> repeated = all.stream()
                .filter(problem -> Collections.frequency(all, problem) > 1)
                .distinct()
                .toList();
        List<Problem> problems = repeated.isEmpty() ? module.check(configuration) : repeated;
        return new Rendered(outcomes.size() == 2 ? outcomes : List.of(), unknown, asks, problems);
    }

    private static Declarations declare(LoadedModule module, Mapping configuration, NodeContext node) {
        return module.declare(configuration, Secret::digest, node, false);
    }

    private static NodeContext large(NodeContext node) {
        Map<String, Object> host = new HashMap<>(node.host());
        host.putAll(LARGE_HOST);
        return new NodeContext(node.name(), node.role(), node.os(), host).labelled(node.labels());
    }

    /** The outcome for one of the made-up hosts, or the only one. */
    Declarations outcome(int host) {
        return outcomes.get(Math.min(host, outcomes.size() - 1));
    }

    /** The resources that are the same in all outcomes. */
    List<DeclaredResource> certain() {
        return outcomes.isEmpty()
                ? List.of()
                : outcome(0).resources().stream()
                        .filter(new HashSet<>(outcome(1).resources())::contains)
                        .toList();
    }
}
