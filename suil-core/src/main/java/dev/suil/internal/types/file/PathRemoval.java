package dev.suil.internal.types.file;

import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes back a path of which the resource did not say whether it is a file, a link or a folder. */
public record PathRemoval(String path) implements Removable {

    private FileRemoval file() {
        return new FileRemoval(path, FileRemoval.Part.CONTENT, "", List.of(), false);
    }

    private Removable found(Facts facts) {
        return switch (facts.get(FilesSource.attributes(path)).type()) {
            case LINK -> new LinkRemoval(path);
            case DIRECTORY -> new DirectoryRemoval(path);
            default -> file();
        };
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.attributes(path), FilesSource.digest(path));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        Set<Fact<?, ?>> reads = new HashSet<>(file().readsToPrune());
        reads.addAll(new DirectoryRemoval(path).readsToPrune());
        return reads;
    }

    @Override
    public Optional<String> note(Facts facts) {
        return found(facts).note(facts);
    }

    @Override
    public String left(String earlier, Facts facts) {
        return found(facts).left(earlier, facts);
    }

    @Override
    public boolean acceptsOthers() {
        return true;
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        return found(facts).prune(past, facts);
    }

    @Override
    public Footprint footprint() {
        return file().footprint();
    }

    @Override
    public boolean givesAccess() {
        return file().givesAccess();
    }

    @Override
    public boolean serves() {
        return file().serves();
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
