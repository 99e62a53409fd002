package dev.suil.internal.types.account;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Removal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes a key file outside the homes that suil created, once it is empty. */
public record KeyFileRemoval(String path) implements Removable {

    static Claim claim(String path) {
        return Claim.thing("key file", path, Removal.of("key file", path));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(FilesSource.content(path, null));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return facts.get(FilesSource.content(path, null)).exists() ? Optional.of("exists") : Optional.empty();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        FileState is = facts.get(FilesSource.content(path, null));
        if (is.type() != FileState.Type.FILE
                || is.bytes().filter(bytes -> bytes.size() == 0).isEmpty()) {
            return Verdict.DONE;
        }
        return Verdict.remove(new Work(
                List.of(is.type().becoming(FileState.Type.ABSENT)),
                List.of(Operation.of(Messages.text("Operation.remove", path), FileScripts.remove(path))),
                FilesSource.predict(path, FileState.ABSENT)));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path));
    }

    @Override
    public List<Claim> inside() {
        return List.of(Claim.path(path));
    }
}
