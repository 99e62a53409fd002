package dev.suil.internal.plan.show;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.CustomFiles;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FollowedFiles;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes whose diffs could show a secret that the run no longer knows, and so cannot mask. */
public final class OldSecrets {

    private OldSecrets() {}

    /**
     * Adds the other changes of each file that has a secret. Any of its lines can hold an earlier one.
     *
     * @param hadSecret the resources that had a secret when they were last applied
     * @param facts those that the plan rests on
     */
    public static Set<String> withNeighbours(Set<String> hadSecret, List<Desired> desired, NodeWork plan, Facts facts) {
        if (plan.isEmpty()) {
            return hadSecret;
        }
        Set<String> files = plan.resources().stream()
                .filter(change -> hadSecret.contains(change.id().toString()))
                .flatMap(change -> change.declared().resource().edits().stream())
                .collect(Collectors.toSet());
        Set<String> all = new HashSet<>(hadSecret);
        plan.resources().stream()
                .filter(change -> !files.isEmpty()
                        && !Collections.disjoint(
                                files, change.declared().resource().edits()))
                .forEach(change -> all.add(change.id().toString()));
        // Of several declarations of one object, the later ones have their module in the name.
        for (PlannedResource change : hadSecret.isEmpty() ? List.<PlannedResource>of() : plan.resources()) {
            String object =
                    BuiltInResource.innermost(change.declared().resource()).id() + " (";
            if (hadSecret.stream().anyMatch(id -> (id + " (").startsWith(object))) {
                all.add(change.id().toString());
            }
        }
        List<String> withSecret = withSecret(hadSecret, desired);
        plan.resources().stream()
                .filter(change -> !withSecret.isEmpty()
                        && paths(change.declared().resource(), facts)
                                .anyMatch(path -> withSecret.stream().anyMatch(name -> name.startsWith(path + ": "))))
                .forEach(change -> all.add(change.id().toString()));
        for (PlannedResource change : withSecret.isEmpty() ? List.<PlannedResource>of() : plan.resources()) {
            SyncedFolder.of(change.declared().resource())
                    .filter(folder -> withSecret.stream().anyMatch(name -> folder.at(name.split(": ", 2)[0]) != null))
                    .ifPresent(folder -> all.add(change.id().toString()));
        }
        return all;
    }

    /**
     * The ids by which a host remembers the files that some items reach through a link, or that a custom type writes.
     * Such a file keeps its secret when the link leads elsewhere, or the item goes.
     */
    public static Set<String> behindLinks(Set<String> ids, List<Desired> desired, Facts facts) {
        return desired.stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> !ids.isEmpty() && ids.contains(item.id().toString()))
                .map(item -> item.declared().resource())
                .flatMap(resource -> Stream.concat(resolved(resource, facts), CustomFiles.written(resource).stream()))
                .map(path -> "file " + path)
                .collect(Collectors.toSet());
    }

    private static Stream<String> paths(Resource resource, Facts facts) {
        return Stream.concat(claimed(resource), resolved(resource, facts));
    }

    private static Stream<String> claimed(Resource resource) {
        return resource.footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH))
                .map(Claim::name);
    }

    private static Stream<String> resolved(Resource resource, Facts facts) {
        return resource.reads().stream()
                .flatMap(fact -> fact.key() instanceof FileKey key
                                && facts.has(fact)
                                && facts.get(fact) instanceof FileState file
                                && claimed(resource).anyMatch(key.path()::equals)
                        ? Stream.ofNullable(
                                        fact.source() == FollowedFiles.INSTANCE && file.isFile()
                                                ? file.target()
                                                : file.real())
                                .filter(path -> !path.equals(key.path()))
                        : Stream.empty());
    }

    /** The names of the resources that have or had a secret. Those of files and edits start with the path and a colon. */
    private static List<String> withSecret(Set<String> hadSecret, List<Desired> desired) {
        Set<String> ids = new HashSet<>(hadSecret);
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                if (item.hasSecret()) {
                    ids.add(item.id().toString());
                    CustomFiles.written(item.applied()).forEach(path -> ids.add("file " + path));
                }
            }
        }
        return ids.stream().map(id -> id.substring(id.indexOf(' ') + 1) + ": ").toList();
    }
}
