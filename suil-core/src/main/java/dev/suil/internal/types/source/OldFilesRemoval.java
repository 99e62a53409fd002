package dev.suil.internal.types.source;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import dev.suil.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes the unchanged files that earlier archives have left beside the folders of the last one, such as
 * {@code /opt/jdk-17} beside {@code /opt/jdk-21}. The host stores no entry for them, because it has their list.
 *
 * @param agreed the files that the plan has shown; null before the plan
 */
public record OldFilesRemoval(ArchivePart part, @Nullable Set<String> agreed) implements Removable {

    public static final String KIND = "old files";

    public static OldFilesRemoval of(List<String> arguments) {
        return new OldFilesRemoval(ArchiveRemoval.of(arguments).part(), null);
    }

    /** Empty unless {@code resource} is an archive that can leave such files. */
    public static Optional<Removal> of(Resource resource) {
        return BuiltInResource.innermost(resource) instanceof ArchiveResource archive && archive.leavesOldFolders()
                ? Optional.of(new Removal(
                        KIND, new ArchiveRemoval(archive.part()).stored().arguments(), false, false))
                : Optional.empty();
    }

    private Fact<OldFiles.Key, OldFiles.Found> old(String stamp) {
        return new Fact<>(OldFiles.INSTANCE, new OldFiles.Key(part.path(), stamp, false, false));
    }

    private String stamp(Facts facts) {
        return part.stampIn(facts).orElse(part.stamp());
    }

    private List<String> apart(Facts facts) {
        return facts.get(old(stamp(facts))).apart().stream()
                .filter(file -> agreed == null || agreed.contains(file))
                .toList();
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(part.content(Trees.STAMP), part.content(part.stamp()), old(Trees.STAMP), old(part.stamp()));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return Optional.of("old").filter(any -> !apart(facts).isEmpty());
    }

    @Override
    public Removable pinned(Facts facts) {
        return new OldFilesRemoval(part, Set.copyOf(apart(facts)));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String stamp = stamp(facts);
        OldFiles.Found found = facts.get(old(stamp));
        List<String> going = new ArrayList<>(apart(facts));
        going.removeAll(past.declaredBelow(part.path()));
        if (going.isEmpty()) {
            return Verdict.keep(Messages.text("Leftovers.used"));
        }
        Set<String> gone = Set.copyOf(going);
        OldFiles.Found rest = found.less(gone);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(part.path(), facts));
        predicted.put(old(stamp), rest);
        return Verdict.remove(new Work(
                List.of(StepChange.of(
                        StepChange.Aspect.REMOVAL, "files", DirectoryPurge.shown(part.path(), going), "absent")),
                List.of(OldFiles.removal(part.path(), stamp, Set.copyOf(rest.paths()), OldFiles.Scope.ALL)),
                predicted));
    }

    /** A service that is still declared keeps its program. */
    @Override
    public Set<String> takesAlong(Facts facts) {
        return reads().stream().allMatch(facts::has)
                ? apart(facts).stream().map(file -> Claim.PATH + " " + file).collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.entriesOf(part.path()));
    }
}
