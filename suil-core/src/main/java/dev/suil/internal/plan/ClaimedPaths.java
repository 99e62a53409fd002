package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.Backups;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.PathFacts;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.folder.SyncedFolder;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.RealPaths;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The paths that all modules of a node claim. Homes and links give a file several names, and a resource that clears a
 * folder, or sets the owners in it, must spare it under each of them.
 */
public final class ClaimedPaths {

    /** The last part of each claimed path, such as {@code /motd}, by its folder. An empty part is the folder itself. */
    private final Map<String, List<String>> claimed = new LinkedHashMap<>();

    /** The folders whose entries a planned resource claims. */
    private final Set<String> cleared = new LinkedHashSet<>();

    /** The folders in which a planned resource sets the attributes of everything. */
    private final Set<String> recursive = new LinkedHashSet<>();

    /** The attributes that declarations set, by the folder of their paths. Empty if no folder is {@link #recursive}. */
    private final Map<String, List<PathAttributes>> attributes = new LinkedHashMap<>();

    /** The homes that users will get, by names such as {@code ~ann}. */
    private final Map<String, String> homes = new HashMap<>();

    public ClaimedPaths(List<Desired> modules) {
        for (Desired module : modules) {
            for (Desired.Item item : module.resources()) {
                for (Claim claim : item.declared().resource().footprint().claims()) {
                    add(claim, module.touched());
                }
                if (module.touched()) {
                    setsAttributesIn(item.declared().resource()).ifPresent(recursive::add);
                }
            }
        }
        for (Desired module : recursive.isEmpty() ? List.<Desired>of() : modules) {
            module.resources().stream()
                    .flatMap(item -> PathAttributes.of(item.declared().resource()).stream())
                    .filter(set -> !set.attributes().equals(Attributes.ANY))
                    .forEach(set -> attributes
                            .computeIfAbsent(Check.parent(set.path()), any -> new ArrayList<>())
                            .add(set));
        }
    }

    private static Optional<String> setsAttributesIn(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof SyncedFolder synced
                ? Optional.of(synced.path())
                : DirectoryResource.recursive(resource);
    }

    /** For planning only these resources. It has no paths unless one of them works on all that is in a folder. */
    static ClaimedPaths neededBy(Set<ResourceId> resources, List<Desired> modules) {
        boolean clears = modules.stream()
                .flatMap(module -> module.resources().stream())
                .filter(item -> resources.contains(item.id()))
                .map(item -> item.declared().resource())
                .anyMatch(resource -> DirectoryResource.recursive(resource).isPresent()
                        || resource.footprint().claims().stream()
                                .anyMatch(claim -> claim.kind().equals(Claim.ENTRIES)));
        return new ClaimedPaths(clears ? modules : List.of());
    }

    private void add(Claim claim, boolean touched) {
        String name = claim.name();
        boolean entries = claim.kind().equals(Claim.ENTRIES);
        if (claim.backup() instanceof Backups.NewUser user && !user.home().isEmpty()) {
            homes.put("~" + name, user.home());
        } else if ((entries || claim.kind().equals(Claim.PATH)) && (name.startsWith("/") || name.startsWith("~"))) {
            int slash = name.lastIndexOf('/');
            if (slash >= 0) {
                add(Check.parent(name), name.substring(slash));
            }
            // The resource does not replace a link at such a path, so it depends on the link's target.
            if (slash < 0 || claim.backup() == Backup.TARGET || claim.backup() == Backup.NOTHING) {
                add(name, "");
            }
            if (entries && touched) {
                cleared.add(name);
            }
        }
    }

    private void add(String folder, String part) {
        claimed.computeIfAbsent(folder, any -> new ArrayList<>()).add(part);
    }

    /** The facts that {@link #spared} needs; none if no resource works on all that is in a folder. */
    Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new LinkedHashSet<>();
        for (Set<String> folders : List.of(
                cleared, recursive, cleared.isEmpty() ? Set.<String>of() : claimed.keySet(), attributes.keySet())) {
            for (String folder : folders) {
                reads.add(RealPaths.of(folder));
                reads.add(RealPaths.of(inNewHome(folder)));
            }
        }
        return reads;
    }

    /** Returns {@code resource}, adapted to the claimed paths in its folders. */
    public Resource spared(Resource declared, Facts facts) {
        Resource resource = setsAttributesIn(declared)
                .map(top -> AdaptsToOthers.skipping(declared, attributesBelow(top, facts)))
                .orElse(declared);
        if (cleared.isEmpty()) {
            return resource;
        }
        Set<String> spared = new HashSet<>();
        for (Claim claim : resource.footprint().claims()) {
            if (claim.kind().equals(Claim.ENTRIES)) {
                spared.addAll(below(claim.name(), facts));
            }
        }
        return spared.isEmpty() ? resource : AdaptsToOthers.sparing(resource, Set.copyOf(spared));
    }

    /** The claimed paths in {@code top}, by names that start with {@code top}. */
    private Set<String> below(String top, Facts facts) {
        Set<String> tops = names(top, facts);
        Set<String> below = new HashSet<>();
        claimed.forEach((folder, parts) -> {
            Set<String> names = names(folder, facts);
            parts.forEach(part -> below.addAll(within(top, tops, names, part)));
        });
        below.remove(top);
        return below;
    }

    /** Like {@link #below}. An archive at {@code top} itself counts too, because it is about the entries. */
    private List<PathAttributes> attributesBelow(String top, Facts facts) {
        Set<String> tops = names(top, facts);
        List<PathAttributes> below = new ArrayList<>();
        attributes.forEach((folder, all) -> {
            Set<String> names = names(folder, facts);
            for (PathAttributes set : all) {
                within(top, tops, names, set.path().substring(set.path().lastIndexOf('/'))).stream()
                        .filter(path -> set.deep() || !path.equals(top))
                        .forEach(path -> below.add(new PathAttributes(path, set.attributes(), set.deep())));
            }
        });
        return below;
    }

    /** The names that start with {@code top} of the path {@code part} in a folder. */
    private static List<String> within(String top, Set<String> tops, Set<String> folders, String part) {
        List<String> names = new ArrayList<>();
        for (String folder : folders) {
            String path = folder.equals("/") ? part : folder + part;
            for (String above : tops) {
                if (path.equals(above) || path.startsWith(above + "/")) {
                    names.add(top + path.substring(above.length()));
                }
            }
        }
        return names;
    }

    /** The names of {@code path} now and after the operations planned so far. */
    private Set<String> names(String path, Facts facts) {
        Set<String> names = new HashSet<>();
        for (String name : List.of(path, inNewHome(path))) {
            names.add(name);
            if (facts.has(RealPaths.of(name))) {
                RealPaths.Names found = facts.get(RealPaths.of(name));
                names.add(found.expanded());
                names.add(found.real());
            }
        }
        for (String name : List.copyOf(names)) {
            // Links can form a circle. Linux follows 40.
            String next = name;
            for (int links = 0; next != null && links < 40; links++) {
                names.add(next);
                next = throughLink(next, facts);
            }
        }
        return names;
    }

    private String inNewHome(String path) {
        int end = (path + "/").indexOf('/');
        String home = homes.get(path.substring(0, end));
        return home == null ? path : home + path.substring(end);
    }

    /** Follows root's first link in {@code path} that the facts know or predict; null if there is none. */
    private static @Nullable String throughLink(String path, Facts facts) {
        String parts = path + "/";
        for (int end = parts.indexOf('/', 1); end > 0; end = parts.indexOf('/', end + 1)) {
            String link = path.substring(0, end);
            Fact<FileKey, FileState> fact = FilesSource.attributes(link);
            String target = facts.has(fact) ? facts.get(fact).linkTarget().orElse(null) : null;
            if (target != null && facts.get(fact).owner().is("root")) {
                return PathFacts.resolved(Check.parent(link), target + path.substring(end));
            }
        }
        return null;
    }
}
