package dev.suil.internal.types.folder;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.ChangeSummary;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.PredictedAccess;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FilledFolder;
import dev.suil.internal.types.folder.FolderListings.Listing;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.LineAccess;
import dev.suil.internal.types.paths.Locks;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Mode;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A directory with all that is copied into it, as one resource. The host keeps the list of what suil has copied.
 *
 * @param folder the directory itself
 * @param declared the owner and group of the copied paths, and the mode of the folders among them
 * @param purge true to remove the entries of others too
 * @param around what the other declarations and the run mean for it
 */
public record SyncedFolder(
        DirectoryResource folder,
        SourceTree source,
        Attributes declared,
        @Nullable Mode fileMode,
        boolean purge,
        Around around)
        implements AdaptsToOthers, ExplainsSteps, Forecastable, PredictedAccess.Source, Warns, FilledFolder, Partial {

    /**
     * @param inherited the owner and group of a directory with {@code recurse} above it
     * @param spared the paths in it that other resources claim
     * @param nearer the attributes that other resources set in it
     */
    public record Around(Attributes inherited, Set<String> spared, List<PathAttributes> nearer, SyncPolicy policy) {
        static final Around NOTHING = new Around(Attributes.ANY, Set.of(), List.of(), SyncPolicy.OPEN);
    }

    public static Optional<SyncedFolder> of(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof SyncedFolder own ? Optional.of(own) : Optional.empty();
    }

    public String path() {
        return folder.path();
    }

    /** What the source has for an absolute path; null for nothing. */
    public SourceTree.@Nullable Entry at(String path) {
        return path.startsWith(path() + "/") ? source.entries().get(path.substring(path().length() + 1)) : null;
    }

    /** Whether the source has anything in the folder at this absolute path. */
    public boolean hasBelow(String path) {
        String start = path.substring(path().length() + 1) + "/";
        return source.entries().keySet().stream().anyMatch(name -> name.startsWith(start));
    }

    Attributes inherited() {
        return around.inherited();
    }

    Set<String> spared() {
        return around.spared();
    }

    List<PathAttributes> nearer() {
        return around.nearer();
    }

    public SyncPolicy policy() {
        return around.policy();
    }

    private SyncedFolder with(Resource top, Around other) {
        return new SyncedFolder((DirectoryResource) top, source, declared, fileMode, purge, other);
    }

    public SyncedFolder under(SyncPolicy policy) {
        return with(folder, new Around(inherited(), spared(), nearer(), policy));
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return with(
                folder.among(asked), new Around(Attributes.ANY.in(path() + "/", asked), spared(), nearer(), policy()));
    }

    @Override
    public Resource sparing(Set<String> paths) {
        return with(folder, new Around(inherited(), paths, nearer(), policy()));
    }

    @Override
    public Resource skipping(List<PathAttributes> below) {
        return with(folder.skipping(below), new Around(inherited(), spared(), below, policy()));
    }

    @Override
    public Resource creatingWith(Attributes later) {
        return with(folder.creatingWith(later), around);
    }

    @Override
    public ResourceId id() {
        return folder.id();
    }

    public Fact<?, ?> listed() {
        return listing();
    }

    private Fact<FolderListings.Key, Listing> listing() {
        return new Fact<>(FolderListings.INSTANCE, new FolderListings.Key(path(), source, purge));
    }

    /** The names of all that is in a purged folder. */
    public Set<String> entries(Facts facts) {
        return facts.has(listing()) ? facts.get(listing()).entries().keySet() : Set.of();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>(folder.reads());
        reads.addAll(List.of(listing(), FolderListings.filling(path()), MountPoints.in(path())));
        reads.addAll(CopiedAttributes.reads(declared));
        return reads;
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(
                Claim.path(path()).saved(Backup.TREE).removed(SyncRemoval.stated(path())),
                Claim.entriesOf(path()).saved(Backup.NOTHING).removed(purge ? Removal.CLEARED : Removal.NONE));
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(path(), declared, true));
    }

    @Override
    public List<Need> needs() {
        List<Need> needs = new ArrayList<>(folder.needs());
        needs.add(Needs.program("tar"));
        needs.add(Locks.open(path() + "/.suil"));
        return needs;
    }

    private FolderDelta delta(Facts facts) {
        boolean there = facts.get(FilesSource.attributes(path())).isDirectory();
        return new FolderDelta(this, there ? facts.get(listing()) : Listing.NONE, facts);
    }

    /** False if the host has nothing that the source lacks. */
    public boolean mayRemove(Facts facts) {
        Listing host = facts.get(listing());
        return !source.entries().keySet().containsAll(host.found().keySet())
                || !source.entries().keySet().containsAll(host.entries().keySet());
    }

    /** Why files that would go stay for now; empty if none do. */
    public Optional<String> doubt(Facts facts) {
        return Optional.ofNullable(delta(facts).doubt);
    }

    @Override
    public Work work(Facts facts, boolean force) {
        Work top = folder.work(facts, force);
        FolderDelta delta = delta(facts);
        if (delta.isEmpty()) {
            return top;
        }
        List<StepChange> changes = new ArrayList<>(top.changes());
        changes.addAll(SyncChanges.of(this, delta, facts));
        List<Operation> operations = new ArrayList<>(top.operations());
        operations.add(new SyncScript(this, delta).operation());
        List<Message> risks = new ArrayList<>(top.risks());
        risks.addAll(SyncChanges.risks(path(), delta));
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(top.predicted());
        predict(delta, facts, predicted);
        return new Work(changes, operations, predicted, false, risks);
    }

    /** What other resources ask about the paths that change is read again. */
    private void predict(FolderDelta delta, Facts facts, Map<Fact<?, ?>, Object> predicted) {
        predicted.put(listing(), delta.result(facts));
        for (Fact<FileKey, FileState> fact : FilesSource.below(path(), facts)) {
            String name = fact.key().path().substring(path().length() + 1);
            if (delta.placed.containsKey(name) || delta.adjusted.containsKey(name) || delta.removed.containsKey(name)) {
                predicted.put(fact, FileState.UNKNOWN);
            }
        }
        Trees.unsettled(path(), facts).forEach((fact, entries) -> {
            if (fact.key() instanceof Trees.Key key
                    && key.path().startsWith(path() + "/")
                    && delta.placed.keySet().stream().anyMatch(name -> (path() + "/" + name).startsWith(key.path()))) {
                predicted.put(fact, entries);
            }
        });
    }

    @Override
    public List<AccessChange> access(Facts facts, Work work) {
        return work.changes().stream()
                .flatMap(change -> change.items() == null ? null : change.items().removed().stream())
                .flatMap(gone -> LineAccess.ofUnread(gone).stream())
                .toList();
    }

    @Override
    public ChangeSummary describe(StepChange change, ChangeSummary usual, List<StepChange> changes) {
        return SyncChanges.describe(change, usual, changes);
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        Map<String, Object> fields = folder.fields(item);
        fields.put("files", source.toString());
        return fields;
    }

    @Override
    public List<Message> risks() {
        return purge ? List.of(Message.of("ResourceComparison.empties")) : List.of();
    }

    @Override
    public boolean hasStandingRisks() {
        return true;
    }

    @Override
    public StepRole role() {
        return StepRole.FOLDER;
    }
}
