package dev.suil.internal.types.source;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.source.OldFiles.Found;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the unchanged files of one archive from a folder that it has shared with others. */
public record ArchiveRemoval(ArchivePart part) implements Removable {

    public static final String KIND = "archive";

    public static ArchiveRemoval of(List<String> arguments) {
        return new ArchiveRemoval(
                new ArchivePart(Check.pathBelowRoot(arguments.get(0)), arguments.subList(1, arguments.size())));
    }

    Removal stored() {
        return Removal.of(
                KIND,
                Stream.concat(Stream.of(part.path()), part.include().stream()).toArray(String[]::new));
    }

    private Fact<OldFiles.Key, Found> files(String stamp, boolean unchanged) {
        return new Fact<>(OldFiles.INSTANCE, new OldFiles.Key(part.path(), stamp, unchanged, true));
    }

    /** An archive that has replaced some of its files has removed its stamp, but not its list. */
    private String stamp(Facts facts) {
        return part.stampIn(facts)
                .orElseGet(() -> facts.get(files(part.stamp(), false)).known()
                                || facts.get(part.content(Trees.STAMP)).exists()
                        ? part.stamp()
                        : Trees.STAMP);
    }

    private TreeRemoval folder() {
        return new TreeRemoval(part.path(), Trees.STAMP);
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(
                part.content(Trees.STAMP),
                part.content(part.stamp()),
                files(Trees.STAMP, false),
                files(part.stamp(), false));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(files(stamp(facts), false)).paths().isEmpty() ? Optional.empty() : Optional.of("unpacked");
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(folder().readsToPrune());
        reads.addAll(List.of(files(Trees.STAMP, true), files(part.stamp(), true)));
        return reads;
    }

    @Override
    public boolean isCostly() {
        return true;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String path = part.path();
        if (past.going().contains(Claim.entriesOf(path).toString())
                && folder().prune(past, facts).changes()) {
            return Verdict.DONE;
        }
        String stamp = stamp(facts);
        Set<String> declared = past.declaredBelow(path);
        List<String> going = facts.get(files(stamp, true)).without(declared);
        Found rest = facts.get(files(stamp, false)).less(Set.copyOf(going));
        String stays = rest.without(declared).stream()
                .findFirst()
                .map(file -> Messages.text("ArchiveRemoval.changed", file.substring(path.length() + 1)))
                .orElse(null);
        if (going.isEmpty()) {
            return new Verdict(Work.nothing(), stays);
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(path, facts));
        going.forEach(file -> predicted.putAll(FilesSource.known(file, facts, any -> FileState.ABSENT)));
        predicted.put(files(stamp, true), Found.NONE);
        predicted.put(files(stamp, false), rest);
        // An archive that this run unpacks may take some of them over, and only the host learns which.
        List<String> named = going.stream()
                .filter(file -> going.size() == 1 || !file.equals(path + "/" + stamp))
                .toList();
        StepChange change = StepChange.of(
                StepChange.Aspect.REMOVAL,
                "files, unless another archive has them",
                DirectoryPurge.shown(path, named),
                "absent");
        return new Verdict(
                new Work(List.of(change), List.of(OldFiles.removalOfAll(path, stamp, declared)), predicted), stays);
    }

    /** A service that is still declared keeps its program. */
    @Override
    public Set<String> takesAlong(Facts facts) {
        return reads().stream().allMatch(facts::has)
                ? facts.get(files(stamp(facts), false)).paths().stream()
                        .map(file -> Claim.PATH + " " + file)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.entriesOf(part.path()));
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.entriesOf(part.path()), Claim.path(part.path() + "/" + part.stamp()));
    }
}
