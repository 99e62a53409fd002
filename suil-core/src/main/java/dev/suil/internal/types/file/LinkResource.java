package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.contract.Partial;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.contract.Replaced;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FileState.Type;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Locks;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FileScripts;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A symbolic link.
 *
 * @param path an absolute path
 * @param target the target as written into the link: absolute, or relative to the link's own folder; null to remove the
 *     link
 * @param force true to replace a file at the path; a directory is never replaced
 * @param attributes owner and group of the link itself; null values are left unchanged
 */
public record LinkResource(String path, @Nullable String target, boolean force, Attributes attributes)
        implements AdaptsToOthers, Replaced.Source, Partial {

    public LinkResource {
        if (target == null) {
            Check.removable(path);
        }
    }

    /** A link whose owner and group are left unchanged. */
    public LinkResource(String path, @Nullable String target, boolean force) {
        this(path, target, force, Attributes.ANY);
    }

    /** A link to {@code target}. */
    public static LinkResource of(String path, String target) {
        return new LinkResource(Check.pathBelowRoot(path), target, false);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("link", path);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path).removed(target == null ? Removal.CLEARED : Removal.of("link", path)));
    }

    @Override
    public Resource among(Set<Fact<?, ?>> asked) {
        return target == null ? this : new LinkResource(path, target, force, attributes.in(path, asked));
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return List.of(new PathAttributes(path, attributes, false));
    }

    @Override
    public List<Need> needs() {
        if (target == null) {
            return List.of(Locks.open(path));
        }
        List<Need> needs = new ArrayList<>(Needs.owners(attributes));
        needs.add(Needs.folderOf(path));
        needs.add(Locks.open(path));
        return needs;
    }

    @Override
    public Work work(Facts facts, boolean force) {
        FileState state = facts.get(FilesSource.attributes(path));
        refuse(state);
        Type wanted = target == null ? Type.ABSENT : Type.LINK;
        List<StepChange> changes = new ArrayList<>();
        if (state.type() != wanted) {
            changes.add(state.type().becoming(wanted));
        }
        if (target != null && !target.equals(state.target())) {
            changes.add(StepChange.of("target", state.target(), target));
        }
        if (target != null) {
            changes.addAll(attributes.changes(state.type() == Type.LINK ? state : FileState.ABSENT));
        }
        if (changes.isEmpty() && !force) {
            return Work.nothing();
        }
        return target == null
                ? new Work(
                        changes,
                        List.of(Operation.of(Messages.text("Operation.remove", path), removeScript())),
                        FilesSource.predict(path, FileState.ABSENT))
                : new Work(
                        changes,
                        List.of(new Effect.PlacedLink(path, state.type() != Type.LINK, target, this.force, attributes)
                                .operation(Messages.text("LinkResource.link", path, target))),
                        FilesSource.predict(path, attributes.over(FileState.link(target))),
                        false,
                        FileRisks.ofLosing(path, state));
    }

    @Override
    public Optional<Replaced> replaced(List<StepChange> changes) {
        return Optional.of(new Replaced(path, false, true))
                .filter(any -> changes.stream().anyMatch(change -> change.aspect() != StepChange.Aspect.OWNER));
    }

    @Override
    public Map<String, String> links() {
        return target == null ? Map.of() : Map.of(path, target);
    }

    private void refuse(FileState state) {
        boolean other = state.type() == Type.FILE || state.type() == Type.SPECIAL || state.type() == Type.DIRECTORY;
        if (other && target == null) {
            throw new PlanException(Messages.text("LinkResource.notLink", path));
        } else if (state.type() == Type.DIRECTORY) {
            throw new PlanException(Messages.text("LinkResource.cannotReplaceDirectory", path));
        } else if (other && !force) {
            throw new PlanException(Messages.text("LinkResource.needsForce", path));
        }
    }

    private String removeScript() {
        return FileScripts.enterToRemove(path) + """
                [ -L "./$name" ] || suil_fail "$path is not a link"
                rm -f -- "./$name"
                """;
    }

    @Override
    public Map<String, Object> fields(Map<String, Object> item) {
        if (item.containsKey("link") || target == null) {
            return item;
        }
        Map<String, Object> fields = attributes.fields("link", path);
        fields.put("target", target);
        return fields;
    }
}
