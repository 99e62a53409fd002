package dev.suil.internal.types.system;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Mounts;
import dev.suil.internal.types.paths.Trees;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Removal;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes back a swap area, or a file system with nothing in it.
 *
 * @param kind {@code swap}, {@code local}, or {@code remote} for one that can hang when it is read
 */
public record MountRemoval(String path, String kind) implements Removable {

    static Removal stated(String path, @Nullable String entry, @Nullable Boolean mounted, boolean swap) {
        if (entry == null ? !Boolean.TRUE.equals(mounted) : entry.isEmpty()) {
            return entry == null ? Removal.NONE : Removal.CLEARED;
        }
        boolean remote = entry == null || entry.matches("//.*|[^/ ][^ ]*:.*");
        return Removal.of("mount", path, swap ? "swap" : remote ? "remote" : "local");
    }

    public BuiltInResource absent() {
        return kind.equals("swap")
                ? new SwapResource(path, "", false)
                : new MountResource(path, "", MountResource.isOfSystem(path) ? null : false);
    }

    private Fact<Trees.Key, Trees.Entries> content() {
        return new Fact<>(Trees.INSTANCE, Trees.Key.children(path));
    }

    private boolean isMounted(Facts facts) {
        Fact<Mounts.Key, Mounts.State> fact = absent() instanceof SwapResource swap ? swap.fact() : Mounts.of(path, "");
        return facts.get(fact) != Mounts.State.NOTHING;
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return absent().reads();
    }

    /** Says what there is to remove: {@code fstab}, {@code mounted} or both. */
    @Override
    public Optional<String> note(Facts facts) {
        boolean listed = absent().work(facts, false).changes().stream()
                .anyMatch(change -> change.aspect() != StepChange.Aspect.ACTIVITY);
        String note = (listed ? "fstab " + entry(facts) : "") + (isMounted(facts) ? " mounted" : "");
        return note.isEmpty() ? Optional.empty() : Optional.of(note);
    }

    private String entry(Facts facts) {
        return AccessFiles.mark(
                String.join("\n", MountResource.lines(new MountResource(path, "", null).match(), facts)));
    }

    @Override
    public Set<Fact<?, ?>> readsToPrune() {
        return kind.equals("local") && !MountResource.isOfSystem(path) ? Set.of(content()) : Set.of();
    }

    @Override
    public Verdict prune(Past past, Facts facts) {
        String found = Objects.requireNonNullElse(past.found(), "");
        if (found.startsWith("fstab") || !found.isEmpty() && !MountResource.isOfSystem(path)) {
            return Verdict.keep(Messages.text("MountRemoval.found"));
        }
        boolean holdsData = kind.equals("remote")
                || !readsToPrune().isEmpty()
                        && (!isMounted(facts)
                                || facts.get(content()).paths().stream().anyMatch(entry -> !isOfNoUse(entry, facts)));
        return holdsData
                ? Verdict.keep(Messages.text("MountRemoval.data"))
                : Verdict.remove(absent().work(facts, false));
    }

    private boolean isOfNoUse(String entry, Facts facts) {
        return entry.equals(path + "/lost+found")
                || FilesSource.known(entry, facts, known -> known).containsValue(FileState.ABSENT);
    }

    @Override
    public Footprint footprint() {
        return absent().footprint();
    }
}
