package dev.suil.internal.diff;

import dev.suil.internal.files.FileTree;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.types.folder.CopiedTree;
import dev.suil.internal.validate.Rendered;
import dev.suil.resource.ResourceId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources that the files of a {@code source} become. Their item has read the whole folder, but each of them depends
 * only on its own file. Thread-safe.
 */
final class CopiedFiles {

    /** The folders whose files are resources, relative to the module. */
    private final Set<String> sources = new HashSet<>();

    /** The reads of files, by subject. */
    private final Map<String, Set<String>> own = new HashMap<>();

    private final Map<Set<String>, Set<String>> withoutSources = Collections.synchronizedMap(new IdentityHashMap<>());

    CopiedFiles(Rendered before, Rendered after) {
        add(before, after);
        add(after, before);
    }

    /** Makes one resource of each copied folder that has {@code sync} in the other revision, so that both compare. */
    static Rendered asSynced(Rendered module, Rendered other) {
        Rendered joined = module;
        for (OfflineHost.Copy copy : module.host().copies()) {
            for (DeclaredResource one : other.possible()) {
                Optional<CopiedTree> files = CopiedTree.of(one.resource())
                        .filter(any ->
                                one.resource().id().equals(copy.resources().get(0)));
                joined = files.isEmpty()
                        ? joined
                        : joined.replacing(files.get().joining(copy.resources(), module.possible()));
            }
        }
        return joined;
    }

    private void add(Rendered side, Rendered other) {
        Set<ResourceId> inBoth = other.host().copies().stream()
                .flatMap(copy -> copy.resources().stream())
                .collect(Collectors.toSet());
        for (OfflineHost.Copy copy : side.host().copies()) {
            ResourceId top = copy.resources().get(0);
            for (ResourceId id : copy.resources()) {
                if (!id.name().startsWith(top.name() + "/")) {
                    continue;
                }
                sources.add(copy.source());
                own.computeIfAbsent(top.toString(), any -> new HashSet<>());
                Set<String> reads = own.computeIfAbsent(id.toString(), any -> new HashSet<>());
                String path = copy.source() + id.name().substring(top.name().length());
                // The files in a folder decide only whether it exists.
                if (!id.type().equals(top.type()) || !inBoth.contains(id)) {
                    reads.add(RecordedReads.ofFile(path));
                }
            }
        }
    }

    /** What {@code subject} depends on, if these are the reads of the items that declare it. */
    Set<String> reads(String subject, List<Set<String>> ofItems) {
        Set<String> files = own.get(subject);
        if (files == null) {
            return ofItems.size() == 1
                    ? ofItems.get(0)
                    : ofItems.stream().flatMap(Set::stream).collect(Collectors.toSet());
        }
        return Stream.concat(
                        files.stream(),
                        ofItems.stream().flatMap(all -> withoutSources.computeIfAbsent(all, this::rest).stream()))
                .collect(Collectors.toSet());
    }

    private Set<String> rest(Set<String> reads) {
        return reads.stream()
                .filter(read -> !read.equals(RecordedReads.ANY_FILE) && !isOfSource(read))
                // Code in Java counts as having read everything.
                .map(read -> read.isEmpty() ? Causes.ANY_VALUE : read)
                .collect(Collectors.toSet());
    }

    private boolean isOfSource(String read) {
        String path = read.startsWith("/") ? read.substring(1) : "";
        while (!path.isEmpty() && !sources.contains(path)) {
            path = FileTree.parent(path);
        }
        return !path.isEmpty();
    }
}
