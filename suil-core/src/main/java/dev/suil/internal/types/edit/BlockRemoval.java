package dev.suil.internal.types.edit;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.TextLines;
import dev.suil.internal.types.file.AccessFiles;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes a block that suil added, with its markers. */
record BlockRemoval(String path, BlockEdit absent) implements EditRemoval {

    private List<String> lines(Facts facts) {
        Bytes content = content(facts);
        List<String> lines = new ArrayList<>(TextLines.of(content).all());
        TextLines.of(absent.apply(content)).all().forEach(lines::remove);
        return lines;
    }

    @Override
    public Optional<String> note(Facts facts) {
        List<String> lines = lines(facts);
        return lines.isEmpty() ? Optional.empty() : Optional.of(AccessFiles.mark(String.join("\n", lines)));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return AccessFiles.ownLogin(path);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        List<String> lines = lines(facts);
        if (lines.stream().anyMatch(line -> AccessFiles.isOwnRule(path, line, facts))) {
            return Verdict.keep(Messages.text("FileRemoval.ownRule"));
        } else if (lines.stream().noneMatch(line -> AccessFiles.isGrant(path, line))) {
            if (lines.stream().anyMatch(line -> AccessFiles.isLimit(path, line))) {
                return Verdict.keep(Messages.text("FileRemoval.limits"));
            } else if (!past.created()) {
                return Verdict.keep(Messages.text("FileRemoval.noOriginal"));
            }
        }
        return Verdict.remove(new BlockResource(file(), absent).plan(facts, false));
    }
}
