package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.StepRole;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.ExplainsSteps;
import dev.suil.internal.types.contract.Forecastable;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.Warns;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Locks;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A directory. Missing parent directories are created too, with mode 0755, and in a home for its user. Anything else at its path is never replaced,
 * not even a link to a directory: the operation fails.
 *
 * @param path an absolute path
 * @param attributes owner, group and mode; null values are left unchanged
 * @param absent true to remove the directory
 * @param recurse true to set the owner and group of everything in it, and the mode of the folders in it. With
 *     {@code absent}: true to remove it with its content, false to remove it only if it is empty
 * @param purge true to remove everything in it that no resource declares
 * @param kept the paths that other resources declare, as far as they are known
 * @param nearer what other declarations set below it, if it has {@code recurse}; null until it is planned
 */
public record DirectoryResource(
        String path,
        Attributes attributes,
        boolean absent,
        boolean recurse,
        boolean purge,
        Set<String> kept,
        @Nullable List<PathAttributes> nearer)
        implements AdaptsToOthers, ExplainsSteps, Forecastable, Warns, Partial {

    private static final String NEW_MODE = "0755";

    public DirectoryResource {
        kept = Set.copyOf(kept);
        if (absent || purge) {
            Check.removable(path);
        }
    }

    public DirectoryResource(
            String path, Attributes attributes, boolean absent, boolean recurse, boolean purge, Set<String> kept) {
        this(path, attributes, absent, recurse, purge, kept, null);
    }

    /** A directory that is not purged. */
    public DirectoryResource(String path, Attributes attributes, boolean absent, boolean recurse) {
        this(path, attributes, absent, recurse, false, Set.of());
    }

    /** A directory to create, with these attributes. */
    public static DirectoryResource of(String path, Attributes attributes) {
        return new DirectoryResource(Check.pathBelowRoot(path), attributes, false, false);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("directory", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        reads.add(FilesSource.attributes(path));
        if (recurse && !absent) {
            reads.addAll(DirectoryRecurse.reads(this));
        }
        if (purge) {
            reads.add(DirectoryPurge.all(path));
        }
        if (absent) {
            reads.add(children());
        }
        if (absent || recurse || purge) {
            reads.add(MountPoints.in(path));
        }
        return reads;
    }

    @Override
    public Footprint footprint() {
        Claim claim = Claim.path(path).removed(absent ? Removal.CLEARED : Removal.of("directory", path));
        if (purge) {
            return Footprint.of(claim.saved(Backup.TREE), Claim.entriesOf(path));
        }
        Backup content = absent ? Backup.TREE : Backup.OWNERS;
        return Footprint.of(claim.saved(recurse ? content : Backup.PATH))
                .and(ModeRemoval.ofWriteAccess(path, attributes.mode()));
    }

    private Fact<Trees.Key, Trees.Entries> children() {
        return new Fact<>(Trees.INSTANCE, Trees.Key.children(path));
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return new DirectoryResource(
                path,
                absent || recurse ? attributes : attributes.in(path, asked),
                absent,
                recurse,
                purge,
                kept,
                nearer);
    }

    @Override
    public Resource sparing(Set<String> paths) {
        return new DirectoryResource(path, attributes, absent, recurse, purge, paths, nearer);
    }

    @Override
    public Resource skipping(List<PathAttributes> below) {
        return new DirectoryResource(path, attributes, absent, recurse, purge, kept, below);
    }

    @Override
    public Resource creatingWith(Attributes later) {
        return recurse ? this : new DirectoryResource(path, attributes.or(later), absent, false, purge, kept, nearer);
    }

    /** Whether {@code resource} asks only for a folder, which a step of {@code other} leaves as it is if it exists. */
    public static boolean outlasts(Resource resource, Resource other) {
        return BuiltInResource.innermost(resource) instanceof DirectoryResource folder
                && !folder.absent
                && !folder.recurse
                && !folder.purge
                && BuiltInResource.innermost(other).id().type().equals("archive");
    }

    /** The folder in which {@code resource} sets the attributes of everything; empty for any other resource. */
    public static Optional<String> recursive(Resource resource) {
        DirectoryResource folder = in(resource);
        return folder != null && folder.recurse && !folder.absent ? Optional.of(folder.path) : Optional.empty();
    }

    /** The directory that {@code resource} declares, with or without its content; null for any other resource. */
    public static @Nullable DirectoryResource in(Resource resource) {
        Resource own = BuiltInResource.innermost(resource);
        return own instanceof DirectoryResource folder
                ? folder
                : own instanceof FilledFolder filled ? filled.folder() : null;
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(path, attributes, recurse));
    }

    @Override
    public List<Need> needs() {
        Need open = Locks.open(path, FilesSource.attributes(path), is -> is.exists() == absent);
        if (absent) {
            return List.of(open);
        }
        List<Need> needs = new ArrayList<>(Needs.owners(attributes));
        needs.add(Needs.foldersAbove(path));
        needs.add(open);
        needs.add(Locks.openItself(
                path,
                FilesSource.attributes(path),
                is -> !attributes.on(is, Type.DIRECTORY, NEW_MODE).changes(is).isEmpty()));
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        FileState state = facts.get(FilesSource.attributes(path));
        switch (state.type()) {
            case FILE, LINK, SPECIAL -> throw new PlanException(Messages.text("ArchiveResource.notDirectory", path));
            default -> {}
        }
        return absent ? planAbsent(state, facts, force, false) : planPresent(state, facts, force);
    }

    /** @param anyType true to remove a file or link too, if the operation finds one */
    Work planAbsent(FileState state, Facts facts, boolean force, boolean anyType) {
        if (!state.exists() && !force) {
            return Work.nothing();
        }
        if (state.exists()) {
            refuse(facts);
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(FilesSource.predict(path, FileState.ABSENT));
        FilesSource.below(path, facts).forEach(fact -> predicted.put(fact, FileState.ABSENT));
        return new Work(
                state.exists() ? List.of(state.type().becoming(Type.ABSENT)) : List.of(),
                List.of(Operation.of(Messages.text("Operation.remove", path), removeScript(anyType))),
                predicted,
                false,
                recurse && state.exists() ? lostContent(facts) : List.of());
    }

    private List<Message> lostContent(Facts facts) {
        List<String> content = facts.has(children()) ? facts.get(children()).paths() : List.of();
        return content.isEmpty()
                ? List.of()
                : List.of(Message.of("DirectoryResource.deleted", path, DirectoryPurge.shown(path, content)));
    }

    /** Fails early if the operation is already known to fail. */
    private void refuse(Facts facts) {
        Set<String> mounted = MountedBelow.points(path, facts);
        if (!mounted.isEmpty()) {
            throw new PlanException(Messages.text("DirectoryResource.mounted", String.join(", ", mounted)));
        }
        if (recurse) {
            return;
        }
        Trees.Entries is = facts.get(children());
        List<String> left = is.paths().stream()
                .filter(child -> FilesSource.known(child, facts, known -> known).values().stream()
                        .noneMatch(FileState.ABSENT::equals))
                .toList();
        if (!left.isEmpty() && is.settled()) {
            throw new PlanException(
                    Messages.text("DirectoryResource.notEmpty", path, DirectoryPurge.shown(path, left)));
        }
    }

    private Work planPresent(FileState state, Facts facts, boolean force) {
        List<StepChange> changes = new ArrayList<>();
        boolean there = state.type() == Type.DIRECTORY;
        FileState before = there ? state : FileState.ABSENT;
        if (!there) {
            changes.add(state.type().becoming(Type.DIRECTORY));
        }
        Attributes wanted = attributes.on(before, Type.DIRECTORY, NEW_MODE);
        changes.addAll(wanted.changes(before));
        List<Operation> operations = new ArrayList<>();
        if (!changes.isEmpty() || force) {
            operations.add(new Effect.PlacedFolder(path, !there, wanted, purge || recurse)
                    .operation(
                            there
                                    ? Messages.text("Operation.setAttributes", path)
                                    : Messages.text("Operation.create", path)));
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        List<Message> risks = new ArrayList<>();
        if (recurse) {
            DirectoryRecurse entries = new DirectoryRecurse(this, facts);
            entries.plan(facts, force, changes, operations, predicted);
            risks.addAll(entries.risks(facts));
        }
        if (purge) {
            risks.addAll(DirectoryPurge.plan(this, facts, force, changes, operations, predicted));
        }
        if (operations.isEmpty()) {
            return Work.nothing();
        }
        if (!there) {
            predicted.putAll(above(path, facts));
        }
        predicted.putAll(FilesSource.predict(path, wanted.predict(Type.DIRECTORY, before, NEW_MODE)));
        return new Work(changes, operations, predicted, false, risks);
    }

    /** Predicts the folders above {@code path} after the missing ones are created. */
    public static Map<Fact<?, ?>, Object> above(String path, Facts facts) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        for (String above = Check.parent(path); !above.equals("/"); above = Check.parent(above)) {
            predicted.putAll(FilesSource.known(
                    above, facts, is -> is.exists() ? is : Attributes.ANY.predict(Type.DIRECTORY, is, NEW_MODE)));
        }
        return predicted;
    }

    private String removeScript(boolean anyType) {
        return FileScripts.enterToRemove(path)
                + FolderScripts.REMOVE
                + (anyType ? "" : "suil_is_folder \"./$name\" || suil_fail \"$path exists and is not a directory\"\n")
                + MountedBelow.guard(path)
                + (recurse
                        ? "suil_remove \"$name\" || suil_fail \"the rest of $path is removed already\"\n"
                        : "rmdir -- \"./$name\" || suil_fail 'recurse: true removes it with its content'\n");
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        if (!path.equals(item.get("directory"))) {
            return attributes.fields("directory", path);
        }
        // Each file of the source is a resource with its own content.
        Map<String, Object> fields = new LinkedHashMap<>(item);
        fields.keySet().removeIf(name -> name.equals("content") || name.startsWith("files/"));
        return fields;
    }

    @Override
    public List<Message> risks() {
        return (absent ? recurse : purge) && !path.startsWith("/etc/suil/")
                ? List.of(Message.of("ResourceComparison.empties"))
                : List.of();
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
