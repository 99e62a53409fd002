package dev.suil.internal.check.diff;

import dev.suil.internal.check.Rendered;
import dev.suil.internal.types.base.BuiltInResource;
import dev.suil.internal.types.source.ArchivePart;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.resource.DeclaredResource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives the archives that share a folder the ids that they have in a run, so that each is compared with itself. */
final class SharedFolders {

    private final Map<String, Set<ArchivePart>> parts = new HashMap<>();

    /** @param revisions a folder counts as shared in all of them if one has several archives there */
    SharedFolders(List<List<DeclaredResource>> revisions) {
        for (List<DeclaredResource> revision : revisions) {
            List<ArchiveResource> archives =
                    revision.stream().flatMap(one -> archive(one).stream()).toList();
            archives.stream()
                    .filter(archive -> archives.stream().noneMatch(archive::isNarrowedBy))
                    .map(ArchiveResource::part)
                    .collect(Collectors.groupingBy(ArchivePart::path, Collectors.toSet()))
                    .forEach((path, all) -> {
                        if (all.size() > 1) {
                            parts.computeIfAbsent(path, any -> new HashSet<>()).addAll(all);
                        }
                    });
        }
    }

    private static Optional<ArchiveResource> archive(DeclaredResource declared) {
        return BuiltInResource.innermost(declared.resource()) instanceof ArchiveResource archive
                ? Optional.of(archive)
                : Optional.empty();
    }

    private DeclaredResource named(DeclaredResource declared) {
        ArchiveResource archive = archive(declared).orElse(null);
        Set<ArchivePart> all = archive == null ? null : parts.get(archive.path());
        return archive == null || all == null
                ? declared
                : declared.with(
                        BuiltInResource.adapting(declared.resource(), any -> archive.sharing(archive.part(), all)));
    }

    Rendered named(Rendered module) {
        return parts.isEmpty() ? module : module.replacing(this::named);
    }
}
