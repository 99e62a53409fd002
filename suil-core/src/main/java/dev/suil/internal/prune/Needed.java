package dev.suil.internal.prune;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.KeepsInUse;
import dev.suil.internal.types.database.DatabaseEntries;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.DropIns;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.service.Dependencies;
import dev.suil.resource.Bytes;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the declared resources of a node need on its host in order to go on working. */
final class Needed {

    /** For each use, the first resource that has it. */
    private final Map<String, ResourceId> uses = new LinkedHashMap<>();

    private final Map<String, Bytes> files = new HashMap<>();

    Needed(List<Desired> desired) {
        for (Desired module : desired) {
            for (Desired.Item item : module.resources()) {
                Resource resource = item.declared().resource();
                KeepsInUse.usesOf(resource).forEach(use -> uses.putIfAbsent(use, item.id()));
                servers(resource).forEach(use -> uses.putIfAbsent(use, item.id()));
                if (BuiltInResource.innermost(resource) instanceof FileResource file) {
                    Optional.ofNullable(file.content()).ifPresent(content -> files.put(file.path(), content));
                }
            }
        }
    }

    /** The aliases of sudo that declared files define. */
    Stream<String> aliases() {
        return files.entrySet().stream()
                .filter(file -> file.getKey().startsWith("/etc/sudoers"))
                .flatMap(file ->
                        DropIns.aliases(new String(file.getValue().toArray(), StandardCharsets.UTF_8)).stream());
    }

    /** What only removes a database or a user needs no server. */
    private static Stream<String> servers(Resource resource) {
        return resource.footprint().claims().stream()
                        .allMatch(claim -> claim.removal().equals(Removal.CLEARED))
                ? Stream.empty()
                : resource.reads().stream()
                        .flatMap(fact -> fact.key() instanceof DatabaseEntries.Question question
                                ? question.server().parts().stream()
                                : Stream.empty());
    }

    Set<Fact<?, ?>> reads() {
        return uses.keySet().stream()
                .filter(use -> !use.startsWith("user "))
                .map(Dependencies::of)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * The needed objects as they will be after the apply, each with a resource that needs it.
     *
     * @param changing the paths that the apply changes
     * @param leaving the paths that have left the data
     */
    Map<String, ResourceId> objects(Facts facts, Set<String> changing, Set<String> leaving) {
        Map<String, ResourceId> objects = new LinkedHashMap<>(uses);
        uses.forEach((use, resource) -> {
            if (facts.has(Dependencies.of(use))) {
                facts.get(Dependencies.of(use)).ties().stream()
                        .filter(tie -> !(tie.file().endsWith(".conf") && leaving.contains(tie.file())))
                        .filter(tie -> stays(tie, changing))
                        .forEach(tie -> objects.putIfAbsent(tie.object(), resource));
            }
        });
        return objects;
    }

    /** A new unit file may not name the object any more, and a changed link may lead elsewhere. */
    private boolean stays(Dependencies.Tie tie, Set<String> changing) {
        Bytes declared = files.get(tie.file());
        return (declared == null || names(new String(declared.toArray(), StandardCharsets.UTF_8), tie.word()))
                && !(tie.linked() && changing.stream().anyMatch(path -> isAtOrBelow(tie.word(), path)));
    }

    private static boolean names(String unitFile, String word) {
        return Pattern.compile("(?m)^[^#;=\\n]+=(.*[^\\w./-])?" + Pattern.quote(word) + "(?![\\w./-])")
                .matcher(unitFile)
                .find();
    }

    /** The resource that would stop working without {@code leftover}. What only returns to its old state is still there. */
    static Optional<ResourceId> by(Map<String, ResourceId> objects, Unclaimed leftover, Facts facts) {
        Removable removable = leftover.removable();
        boolean created = leftover.entry().provenance() == LedgerEntry.Provenance.CREATED;
        if (removable.givesAccess()
                || !created && (!removable.serves() || removable.wholePath().isPresent())) {
            return Optional.empty();
        }
        Set<String> keys = new HashSet<>(removable.takesAlong(facts));
        keys.add(leftover.key());
        removable.identity(facts).ifPresent(keys::add);
        List<String> paths = removable.footprint().claims().stream()
                .filter(claim -> claim.kind().equals(Claim.PATH) || claim.kind().equals(Claim.ENTRIES))
                .filter(claim -> removable.wholePath().isPresent() || removable.serves())
                .map(claim -> Claim.PATH + " " + claim.name())
                .toList();
        return objects.entrySet().stream()
                .filter(need -> keys.contains(need.getKey())
                        || paths.stream().anyMatch(path -> isAtOrBelow(need.getKey(), path)))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static boolean isAtOrBelow(String path, String folder) {
        return (path + "/").startsWith(folder + "/");
    }
}
