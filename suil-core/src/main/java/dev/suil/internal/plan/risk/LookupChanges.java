package dev.suil.internal.plan.risk;

import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.plan.DeclaredNode;
import dev.suil.internal.plan.PlanScope;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.lookup.NodeLookup;
import dev.suil.internal.resolve.lookup.SuppliedFact;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.ReceivedFacts;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Message;
import dev.suil.problem.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What a plan says about values that come from other hosts, and about nodes that its lookups no longer select. */
public final class LookupChanges {

    /** How much of a value a risk shows. An Ed25519 key with its comment fits. */
    private static final int SHOWN = 120;

    private final PlanScope scope;
    private final ResolvedNode node;
    private final HostMemory memory;
    private final ReceivedFacts received;

    public LookupChanges(PlanScope scope, DeclaredNode declared) {
        this.scope = scope;
        this.node = ResolvedNode.of(declared.node());
        this.memory = declared.probe().memory();
        this.received = ReceivedFacts.of(scope.directory().run(), node, memory);
    }

    /** The values that the host would lose or get back by accident. */
    public List<Problem> refusals() {
        List<Problem> problems =
                new ArrayList<>(new Narrowed(scope.directory(), scope.declarer()).problems(node, memory.lookups()));
        for (LoadedModule module : scope.declarer().touched(node)) {
            for (NodeLookup lookup : node.lookups(module.name())) {
                lookup.facts().forEach(fact -> received.refusal(lookup, fact).ifPresent(problems::add));
            }
        }
        return problems;
    }

    /** Adds the risks of each module to its first change, which may be the removal of a leftover. */
    public NodeWork into(NodeWork plan) {
        if (plan.isEmpty() || node.lookups().isEmpty()) {
            return plan;
        }
        Set<String> seen = new HashSet<>();
        List<ModuleWork> parts = new ArrayList<>();
        for (ModuleWork part : plan.modules()) {
            List<PlannedResource> resources = new ArrayList<>();
            for (PlannedResource resource : part.resources()) {
                String module = resource.declared().resource() instanceof Removing removal
                        ? removal.entry().applied().module()
                        : part.module();
                resources.add(seen.add(module) ? resource.withRisks(risks(module)) : resource);
            }
            parts.add(new ModuleWork(part.module(), resources, part.handlers()));
        }
        return plan.with(parts);
    }

    private List<Message> risks(String module) {
        Set<Message> risks = new LinkedHashSet<>();
        List<NodeLookup> lookups = node.lookups(module);
        for (NodeLookup lookup : lookups) {
            lookup.facts().stream()
                    .filter(fact -> received.isNew(lookup, fact))
                    .forEach(fact ->
                            risks.add(Message.of("LookupChanges.newValue", fact.node(), fact.path(), shown(fact))));
            Set<String> lost =
                    new TreeSet<>(memory.lookups().getOrDefault(lookup.path().toString(), Set.of()));
            lookups.stream()
                    .filter(other -> other.path().equals(lookup.path()))
                    .forEach(other -> other.nodes().forEach(lost::remove));
            lost.removeIf(other -> !ResolvedRun.of(scope.directory()).excludes(node, lookup.path(), other));
            if (!lost.isEmpty()) {
                risks.add(Message.of("LookupChanges.excluded", lookup.path(), String.join(", ", lost)));
            }
        }
        return List.copyOf(risks);
    }

    private static String shown(SuppliedFact fact) {
        String text = String.join(", ", fact.texts());
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
}
