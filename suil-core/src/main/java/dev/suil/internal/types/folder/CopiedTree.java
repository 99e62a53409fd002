package dev.suil.internal.types.folder;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.StepChange;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files of a synced folder as the value of a field, by which two revisions of it are compared. */
public record CopiedTree(String path, SourceTree source) {

    public static final String FIELD = "files";

    public static Optional<CopiedTree> of(Resource resource) {
        return SyncedFolder.of(resource).map(folder -> new CopiedTree(folder.path(), folder.source()));
    }

    /** How the files change between the fields of two revisions; nothing for other resources. */
    public static List<StepChange> changes(Map<String, Object> before, Map<String, Object> after) {
        return after.get(FIELD) instanceof CopiedTree now
                ? SyncChanges.between(
                        now.path,
                        before.get(FIELD) instanceof CopiedTree old ? old.source : SourceTree.EMPTY,
                        now.source)
                : List.of();
    }

    /**
     * Makes one resource of a folder that is copied file by file, so that it compares with this synced one.
     *
     * @param copied the ids of the resources of its item
     * @param declared the resources of its module
     * @return gives the directory this field, and null for its entries
     */
    public Function<DeclaredResource, @Nullable DeclaredResource> joining(
            List<ResourceId> copied, List<DeclaredResource> declared) {
        Set<ResourceId> entries =
                copied.stream().filter(id -> id.name().startsWith(path + "/")).collect(Collectors.toSet());
        CopiedTree files = new CopiedTree(
                path,
                source.replacedBy(
                        path,
                        declared.stream()
                                .map(DeclaredResource::resource)
                                .filter(one -> entries.contains(one.id()))
                                .toList()));
        return one -> {
            if (entries.isEmpty() || !one.resource().id().equals(copied.get(0))) {
                return entries.contains(one.resource().id()) ? null : one;
            }
            Map<String, Object> fields = new LinkedHashMap<>(one.fields());
            fields.put(FIELD, files);
            return one.withFields(fields);
        };
    }
}
