package dev.suil.internal.types.file;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes back a folder. It is removed only if it is empty, and what is in it keeps its owner. */
public record DirectoryRemoval(String path) implements Removable {

    private Fact<Trees.Key, Trees.Entries> children() {
        return new Fact<>(Trees.INSTANCE, Trees.Key.children(path));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(children(), MountPoints.in(path));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return PathNote.of(facts.get(FilesSource.attributes(path)));
    }

    @Override
    public boolean exists(Facts facts) {
        return facts.get(FilesSource.attributes(path)).type() == FileState.Type.DIRECTORY;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        List<String> content = facts.get(children()).paths().stream()
                .filter(child -> FilesSource.known(child, facts, known -> known).values().stream()
                        .noneMatch(FileState.ABSENT::equals))
                .toList();
        if (past.found() == null) {
            if (!content.isEmpty()) {
                return Verdict.keep(Messages.text("DirectoryRemoval.notEmpty"));
            }
            return Verdict.remove(new Effect.Removed(path, FileState.Type.DIRECTORY)
                    .of(new DirectoryResource(path, Attributes.ANY, true, false).work(facts, false)));
        }
        PathNote found = PathNote.parse(past.found());
        FileState is = facts.get(FilesSource.attributes(path));
        boolean otherOwner =
                found.attributes().changes(is).stream().anyMatch(change -> change.aspect() == StepChange.Aspect.OWNER);
        if (!content.isEmpty() && (otherOwner || found.widens(is))) {
            return Verdict.keep(Messages.text("DirectoryRemoval.ownerStays"));
        }
        return Verdict.remove(DirectoryResource.of(path, found.attributes()).work(facts, false));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path));
    }

    @Override
    public boolean goesAfterOthers() {
        return true;
    }

    @Override
    public boolean goesAfter(Removable other, Facts facts) {
        return other.wholePath().orElse("").startsWith(path + "/");
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
