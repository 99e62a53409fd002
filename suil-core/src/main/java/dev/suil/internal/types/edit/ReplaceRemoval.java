package dev.suil.internal.types.edit;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.Originals;
import dev.suil.internal.types.file.PathNote;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Precious;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/** Takes back a replacement by restoring the whole original, if nothing else has changed the file since. */
record ReplaceRemoval(String path) implements EditRemoval {

    @Override
    public Optional<String> note(Facts facts) {
        return PathNote.of(facts.get(fact()));
    }

    @Override
    public boolean acceptsOthers() {
        return true;
    }

    @Override
    public String left(String earlier, Facts facts) {
        return earlier.isEmpty() ? note(facts).orElse("") : earlier;
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(Originals.of(path));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = past.found();
        String content = new String(content(facts).bytes().toArray(), StandardCharsets.ISO_8859_1);
        if (AccessFiles.grants(path) || AccessFiles.limits(path, content)) {
            return Verdict.keep(AccessFiles.whyKept(path));
        } else if (Precious.mounts(path, content)) {
            return Verdict.keep(Messages.text("Precious.mount"));
        } else if (found == null) {
            return Verdict.unproven(Messages.text("FileRemoval.noOriginal"));
        }
        return note(facts).filter(past.left()::equals).isPresent()
                ? FileRemoval.restored(path, PathNote.parse(found), facts)
                : Verdict.unproven(Messages.text("FileRemoval.changed"));
    }
}
