package dev.suil.internal.types.source;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Wrapper;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells apart the archives that share a folder. Each gets an id of its own. */
public final class SharedFolders {

    private final List<ArchiveResource> archives = new ArrayList<>();
    private final Map<String, Set<ArchivePart>> parts = new HashMap<>();

    /** @param revisions a folder counts as shared in all of them if one has several archives there */
    public SharedFolders(List<List<Resource>> revisions) {
        revisions.forEach(revision -> revision.forEach(one -> archive(one).ifPresent(archives::add)));
        for (List<Resource> revision : archives.size() < 2 ? List.<List<Resource>>of() : revisions) {
            revision.stream()
                    .flatMap(one -> part(one).stream())
                    .collect(Collectors.groupingBy(ArchivePart::path, Collectors.toSet()))
                    .forEach((path, all) -> {
                        if (all.size() > 1) {
                            parts.computeIfAbsent(path, any -> new HashSet<>()).addAll(all);
                        }
                    });
        }
    }

    private static Optional<ArchiveResource> archive(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof ArchiveResource archive
                ? Optional.of(archive)
                : Optional.empty();
    }

    /** Empty unless it is an archive. A declaration without {@code include} only adds fields to another one of it. */
    public Optional<ArchivePart> part(Resource resource) {
        return archive(resource)
                .map(own -> archives.stream()
                        .filter(own::isNarrowedBy)
                        .findFirst()
                        .orElse(own)
                        .part());
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Returns {@code resource} as the {@code part} of its folder, if that is shared. */
    public Resource named(Resource resource, ArchivePart part) {
        Set<ArchivePart> all = parts.get(part.path());
        return all == null ? resource : Wrapper.adapting(resource, own -> ((ArchiveResource) own).sharing(part, all));
    }

    public DeclaredResource named(DeclaredResource declared) {
        return part(declared.resource())
                .map(part -> declared.with(named(declared.resource(), part)))
                .orElse(declared);
    }
}
