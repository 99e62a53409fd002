package dev.suil.internal.types.file;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Takes back a link that still points where suil made it point. */
public record LinkRemoval(String path) implements Removable {

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(Originals.of(path));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return PathNote.of(facts.get(FilesSource.attributes(path)));
    }

    @Override
    public boolean exists(Facts facts) {
        return facts.get(FilesSource.attributes(path)).type() == FileState.Type.LINK;
    }

    @Override
    public String left(String earlier, Facts facts) {
        return facts.get(FilesSource.attributes(path)).linkTarget().orElse(earlier);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String target = left("", facts);
        PathNote found = past.found() == null ? null : PathNote.parse(past.found());
        if (found != null
                && found.type() == FileState.Type.LINK
                && found.detail().equals(target)) {
            return Verdict.DONE;
        } else if (!target.equals(past.left())) {
            return Verdict.unproven(Messages.text("FileRemoval.changed"));
        } else if (AccessFiles.limits(path, "") || found != null && AccessFiles.grants(path)) {
            return Verdict.keep(AccessFiles.whyKept(path));
        }
        return found == null ? Verdict.remove(removed(facts)) : FileRemoval.restored(path, found, facts);
    }

    /** What suil refused to read through the link can be read once a folder has taken its place. */
    private Work removed(Facts facts) {
        Work work = new LinkResource(path, null, false).work(facts, false);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(work.predicted());
        FilesSource.below(path, facts).stream()
                .filter(fact -> facts.get(fact).refusal() != null)
                .forEach(fact -> predicted.put(fact, FileState.UNKNOWN));
        return new Effect.Removed(path, FileState.Type.LINK).of(new Work(work.changes(), work.operations(), predicted));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path));
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
