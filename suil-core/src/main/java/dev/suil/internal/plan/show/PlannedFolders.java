package dev.suil.internal.plan.show;

import dev.suil.internal.module.declared.CopiedFolder;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.node.NodePlanner;
import dev.suil.internal.prune.RemovalDelays;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.step.FolderSummary;
import dev.suil.internal.step.PlannedLeftover;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the steps and leftovers of a plan that belong to a copied folder, or to one whose place a new copy takes. */
public final class PlannedFolders {

    private static final Set<String> TYPES = Set.of("file", "link", "directory");

    private PlannedFolders() {}

    public static List<FolderSummary> of(NodePlanner.Result planned, Ledger ledger) {
        Set<ResourceId> steps =
                planned.plan().resources().stream().map(PlannedResource::id).collect(Collectors.toSet());
        if (steps.isEmpty() && planned.plan().leftovers().isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> entries = new LinkedHashMap<>();
        Map<String, Integer> purged = new HashMap<>();
        Map<ResourceId, Work> works = new HashMap<>();
        planned.changes().forEach(change -> works.put(change.item().id(), change.work()));
        for (Desired module : planned.desired()) {
            for (CopiedFolder folder : CopiedFolder.in(module.resources())) {
                folder.items().stream()
                        .filter(item -> !Removing.is(item) && steps.contains(item.id()))
                        .map(item -> item.id().toString())
                        .forEach(entries.computeIfAbsent(folder.path(), any -> new ArrayList<>())::add);
                Optional.ofNullable(works.get(folder.directory().id()))
                        .ifPresent(work -> purged.putIfAbsent(
                                folder.path(), purged(folder.path(), work, planned.facts(), ledger)));
            }
        }
        formerCopies(planned, entries.keySet()).forEach(path -> entries.putIfAbsent(path, List.of()));
        Map<String, List<String>> leftovers = new HashMap<>();
        for (PlannedLeftover leftover : planned.plan().leftovers()) {
            String[] words = leftover.name().split(" ", 2);
            if (!leftover.access() && words.length == 2 && TYPES.contains(words[0]) && words[1].startsWith("/")) {
                holder(words[1], entries.keySet())
                        .ifPresent(folder -> leftovers
                                .computeIfAbsent(folder, any -> new ArrayList<>())
                                .add(leftover.name()));
            }
        }
        return entries.entrySet().stream()
                .map(folder -> new FolderSummary(
                        folder.getKey(),
                        folder.getValue(),
                        leftovers.getOrDefault(folder.getKey(), List.of()),
                        purged.getOrDefault(folder.getKey(), 0)))
                .toList();
    }

    /** The folders that a link leaves for a copied one, such as the last release. */
    private static List<String> formerCopies(NodePlanner.Result planned, Set<String> copies) {
        return planned.desired().stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> BuiltInResource.innermost(item.applied()) instanceof LinkResource link
                        && link.target() != null
                        && holder(link.path(), copies).isEmpty()
                        && holder(PathFacts.resolved(Check.parent(link.path()), link.target()), copies)
                                .isPresent())
                .flatMap(item -> RemovalDelays.oldTarget(item, planned.facts()).stream())
                .toList();
    }

    /** The nearest of {@code folders} that is {@code path} or has it. */
    private static Optional<String> holder(String path, Set<String> folders) {
        return Stream.iterate(path, at -> !at.equals("/"), Check::parent)
                .filter(folders::contains)
                .findFirst();
    }

    private static int purged(String folder, Work work, Facts facts, Ledger ledger) {
        Fact<Trees.Key, Trees.Entries> entries = DirectoryPurge.all(folder);
        Set<String> paths = new HashSet<>();
        if (work.predicted().get(entries) instanceof Trees.Entries left && left.settled()) {
            paths.addAll(facts.get(entries).paths());
            left.paths().forEach(paths::remove);
        }
        if (paths.isEmpty()) {
            return 0;
        }
        Set<String> keys = ledger.entries().stream().map(entry -> entry.key()).collect(Collectors.toSet());
        boolean own =
                paths.stream().allMatch(path -> TYPES.stream().anyMatch(type -> keys.contains(type + " " + path)));
        return own
                ? (int) paths.stream()
                        .filter(path -> !keys.contains("directory " + path))
                        .count()
                : 0;
    }
}
