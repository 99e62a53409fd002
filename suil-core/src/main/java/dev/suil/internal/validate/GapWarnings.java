package dev.suil.internal.validate;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleWarnings;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the gaps of imported modules. A gap is blocking if the data of a node reaches it. */
final class GapWarnings {

    private GapWarnings() {}

    /** The blocking gaps come first. */
    static List<Problem> of(Collection<LoadedModule> modules, List<Node> nodes) {
        List<Problem> blocking = new ArrayList<>();
        List<Problem> others = new ArrayList<>();
        for (LoadedModule module : modules.stream()
                .sorted(Comparator.comparing(LoadedModule::name))
                .toList()) {
            Set<String> unreached = ModuleWarnings.of(module).gaps().stream()
                    .map(ModuleWarnings.Gap::name)
                    .collect(Collectors.toCollection(HashSet::new));
            for (Node node : nodes) {
                if (!unreached.isEmpty() && node.moduleNames().contains(module.name())) {
                    removeReached(unreached, module, node);
                }
            }
            for (ModuleWarnings.Gap gap : ModuleWarnings.of(module).gaps()) {
                boolean blocks = !unreached.contains(gap.name());
                String message = blocks
                        ? Messages.text("GapWarnings.blocking", gap.name())
                        : Messages.text("GapWarnings.unreached", gap.name());
                (blocks ? blocking : others)
                        .add(Problem.of(ProblemCode.MODULE_RESOURCE, gap.place(), message)
                                .withHint(gap.reason().isEmpty() ? null : gap.reason()));
            }
        }
        blocking.addAll(others);
        return blocking;
    }

    private static void removeReached(Set<String> gaps, LoadedModule module, Node node) {
        Mapping configuration = node.config(module.name()).orElse(new Mapping(Entries.empty(), Origin.file("")));
        Rendered rendered =
                Rendered.of(module, configuration, ModuleChecks.withoutHost(node), SavedFacts.NONE, Secret::digest);
        if (rendered.declarations() == null) {
            gaps.clear();
        }
        rendered.possible().forEach(one -> gaps.remove(one.resource().id().name()));
    }
}
