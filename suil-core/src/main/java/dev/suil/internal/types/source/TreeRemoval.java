package dev.suil.internal.types.source;

import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.Check;
import dev.suil.internal.types.base.FileScripts;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FolderScripts;
import dev.suil.internal.types.base.MountPoints;
import dev.suil.internal.types.base.MountedBelow;
import dev.suil.internal.types.base.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Backup;
import dev.suil.resource.Change;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes what an archive or a checkout put into a folder, if the folder holds nothing else and nothing has changed. */
public record TreeRemoval(String path, String last) implements Removable {

    private static final String EMPTY = "empty";
    private static final String NEWER = "newer";

    private Fact<TreePrints.Key, String> print() {
        return new Fact<>(TreePrints.INSTANCE, new TreePrints.Key(path, last));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(print());
    }

    @Override
    public Optional<String> note(Facts facts) {
        return Optional.of(facts.get(print())).filter(print -> !print.equals("absent"));
    }

    @Override
    public boolean exists(Facts facts) {
        return note(facts).filter(print -> !print.equals(EMPTY)).isPresent();
    }

    @Override
    public boolean acceptsOthers() {
        return true;
    }

    @Override
    public boolean isUntouched(String note, String left) {
        return note.equals(EMPTY) || note.equals(left) && !note.endsWith(NEWER);
    }

    @Override
    public String left(String earlier, Facts facts) {
        return earlier.isEmpty() ? facts.get(print()) : earlier;
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(MountPoints.in(path), FilesSource.attributes(path));
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String now = facts.get(print());
        if (past.created() && past.left().isEmpty()) {
            return Verdict.keep(Messages.text("TreeRemoval.unrecorded"));
        } else if (!past.created() && !EMPTY.equals(past.found()) || !now.equals(past.left()) || now.endsWith(NEWER)) {
            return Verdict.keep(Messages.text("TreeRemoval.otherFiles"));
        } else if (!MountedBelow.points(path, facts).isEmpty()) {
            return Verdict.keep(Messages.text("MountRemoval.data"));
        }
        Check.removable(path);
        boolean whole = past.created() && !past.declared().contains("directory " + path);
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Map.of(
                print(),
                whole ? "absent" : EMPTY,
                new Fact<>(Trees.INSTANCE, Trees.Key.children(path)),
                Trees.Entries.NONE));
        FilesSource.below(path, facts).forEach(fact -> predicted.put(fact, FileState.ABSENT));
        if (whole) {
            predicted.putAll(FilesSource.predict(path, FileState.ABSENT));
        }
        String script = FileScripts.enterToRemove(path)
                + FolderScripts.REMOVE
                + MountedBelow.guard(path)
                + (whole ? "suil_remove \"$name\"\n" : """
                suil_enter "$path"
                for entry in * .[!.]* ..?*; do suil_remove "$entry"; done
                """);
        return Verdict.remove(new Plan(
                List.of(new Change.Attribute("content", Messages.text("FileRemoval.ofSuil"), "absent")),
                List.of(Operation.of(Messages.text("Operation.remove", path), script)),
                predicted));
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path).saved(Backup.Copy.TREE));
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
