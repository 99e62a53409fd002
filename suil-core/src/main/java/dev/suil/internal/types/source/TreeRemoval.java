package dev.suil.internal.types.source;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.Check;
import dev.suil.internal.types.file.DirectoryPurge;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.MountPoints;
import dev.suil.internal.types.paths.MountedBelow;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.source.FolderContents.Content;
import dev.suil.internal.types.write.FileScripts;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes what an archive or a checkout put into a folder, if the folder holds nothing else and nothing has changed. */
public record TreeRemoval(String path, String last) implements Removable {

    private Fact<FolderContents.Key, Content> content(boolean deep) {
        return new Fact<>(FolderContents.INSTANCE, new FolderContents.Key(path, last, deep));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return Set.of(content(false));
    }

    @Override
    public Optional<String> note(Facts facts) {
        return Optional.of(facts.get(content(false)))
                .filter(is -> !is.equals(Content.ABSENT))
                .map(Content::version);
    }

    @Override
    public boolean exists(Facts facts) {
        return note(facts).isPresent() && !facts.get(content(false)).equals(Content.EMPTY);
    }

    /** What the ledger has stays, so that the host needs no write. */
    @Override
    public String left(String earlier, Facts facts) {
        return earlier;
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return Set.of(content(true), MountPoints.in(path), FilesSource.attributes(path));
    }

    @Override
    public boolean isCostly() {
        return true;
    }

    @Override
    public Optional<String> obstacle(Past past, Facts facts) {
        return obstacle(facts.get(content(false)), past, facts);
    }

    private Optional<String> obstacle(Content now, Past past, Facts facts) {
        List<String> others = now.others().stream()
                .filter(other -> now.others().size() >= FolderContents.MOST || !isGoing(other, past, facts))
                .toList();
        if (!now.listed()) {
            return Optional.of(Messages.text("TreeRemoval.unrecorded"));
        } else if (!others.isEmpty()) {
            return Optional.of(
                    Messages.text("TreeRemoval.otherFiles", others.get(0).substring(path.length() + 1)));
        }
        return past.created() || Content.EMPTY.version().equals(past.found())
                ? Optional.empty()
                : Optional.of(Messages.text("TreeRemoval.found"));
    }

    /** Whether pruning removes it too. */
    private static boolean isGoing(String path, Past past, Facts facts) {
        return past.going().contains("directory " + path)
                || FilesSource.known(path, facts, known -> known).containsValue(FileState.ABSENT);
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        Optional<String> obstacle = obstacle(facts.get(content(true)), past, facts);
        if (obstacle.isPresent()) {
            return Verdict.keep(obstacle.get());
        } else if (!MountedBelow.points(path, facts).isEmpty()) {
            return Verdict.keep(Messages.text("MountRemoval.data"));
        }
        Check.removable(path);
        boolean whole = past.created() && !past.declared().contains("directory " + path);
        Content then = whole ? Content.ABSENT : Content.EMPTY;
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Map.of(
                content(false),
                then,
                content(true),
                then,
                new Fact<>(Trees.INSTANCE, Trees.Key.children(path)),
                Trees.Entries.NONE));
        FilesSource.below(path, facts).forEach(fact -> predicted.put(fact, FileState.ABSENT));
        if (whole) {
            predicted.putAll(FilesSource.predict(path, FileState.ABSENT));
        }
        String script =
                StateFolder.reading(FileScripts.enterToRemove(path) + OwnFiles.FUNCTIONS + MountedBelow.guard(path)
                        + "whole=" + whole + "\n" + Bundled.script(TreeRemoval.class, "tree-remove.sh"));
        return Verdict.remove(new Work(
                List.of(StepChange.of("content", Message.of("FileRemoval.ofSuil"), "absent")),
                List.of(Operation.of(Messages.text("Operation.remove", path), script)),
                predicted));
    }

    private Fact<OldFiles.Key, OldFiles.Found> ownFiles() {
        return new Fact<>(OldFiles.INSTANCE, new OldFiles.Key(path, Trees.STAMP, true, true));
    }

    /** The facts that {@link #pruneOwnFiles} needs, besides those of {@link #prune}. */
    public Set<Fact<?, ?>> readsOfOwnFiles() {
        return Set.of(ownFiles());
    }

    /** Like {@link #prune}, but if the folder has to stay, the unchanged files in the host's list still go. */
    public Verdict pruneOwnFiles(Past past, Facts facts) {
        Verdict whole = prune(past, facts);
        Set<String> declared = past.declaredBelow(path);
        List<String> going = facts.get(ownFiles()).without(declared);
        if (whole.changes()
                || going.isEmpty()
                || !MountedBelow.points(path, facts).isEmpty()) {
            return whole;
        }
        Map<Fact<?, ?>, Object> predicted = new HashMap<>(Trees.unsettled(path, facts));
        going.forEach(file -> predicted.putAll(FilesSource.known(file, facts, any -> FileState.ABSENT)));
        predicted.put(ownFiles(), OldFiles.Found.NONE);
        StepChange change =
                StepChange.of(StepChange.Aspect.REMOVAL, "files", DirectoryPurge.shown(path, going), "absent");
        return new Verdict(
                new Work(List.of(change), List.of(OldFiles.removalOfAll(path, Trees.STAMP, declared)), predicted),
                whole.stays());
    }

    @Override
    public Footprint footprint() {
        return Footprint.of(Claim.path(path).saved(Backup.TREE));
    }

    @Override
    public Optional<String> wholePath() {
        return Optional.of(path);
    }
}
