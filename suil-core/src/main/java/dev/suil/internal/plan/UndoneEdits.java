package dev.suil.internal.plan;

import dev.suil.internal.module.declare.Overlaps;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.problem.Problem;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows a plan as it grows, to find edits that undo each other in the host's real file. */
final class UndoneEdits {

    private record Edit(Desired module, Desired.Item item, EditResource resource) {}

    /** By path, in the order of the run. */
    private final Map<String, List<Edit>> edits = new LinkedHashMap<>();

    /** The predicted content of the files that an edit changes. */
    private final Map<String, TextFile> changed = new LinkedHashMap<>();

    /**
     * Notes an item that was just planned.
     *
     * @param after the host after the item; null if an earlier operation can have changed any file
     */
    void planned(Desired module, Desired.Item item, boolean changes, @Nullable Facts after) {
        if (BuiltInResource.innermost(item.applied()) instanceof EditResource edit) {
            String path = edit.file().path();
            edits.computeIfAbsent(path, first -> new ArrayList<>()).add(new Edit(module, item, edit));
            if (changes || changed.containsKey(path)) {
                changed.compute(path, (same, before) -> after == null ? null : content(path, after));
            }
        }
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        changed.forEach((path, content) -> {
            List<Edit> ofFile = edits.getOrDefault(path, List.of());
            if (ofFile.size() > 1 && !ofFile.stream().allMatch(edit -> edit.resource.holdsIn(content))) {
                List<Edit> lasting = ofFile.stream()
                        .filter(edit -> edit.module.mustHold(edit.item.declared()))
                        .toList();
                conflict(lasting, content).ifPresent(problems::add);
            }
        });
        return problems;
    }

    private static @Nullable TextFile content(String path, Facts facts) {
        Fact<?, FileState> file = FilesSource.content(path, null);
        return facts.has(file) ? facts.get(file).text() : null;
    }

    /** Makes the edits once more, as the next apply would. Some settle only then. */
    private static Optional<Problem> conflict(List<Edit> edits, TextFile first) {
        try {
            TextFile second = made(edits, first);
            for (int undone = 0; undone < edits.size(); undone++) {
                if (!edits.get(undone).resource.holdsIn(second)) {
                    return undoing(edits.subList(undone, edits.size()), made(edits.subList(0, undone), first));
                }
            }
        } catch (PlanException e) {
            // The check after the apply reports it.
        }
        return Optional.empty();
    }

    private static TextFile made(List<Edit> edits, TextFile before) {
        TextFile content = before;
        for (Edit edit : edits) {
            content = edit.resource.edit().apply(content);
        }
        return content;
    }

    /** Names the first of the edits, and the one after which it no longer holds. */
    private static Optional<Problem> undoing(List<Edit> edits, TextFile before) {
        Edit undone = edits.get(0);
        TextFile content = undone.resource.edit().apply(before);
        for (Edit later : edits.subList(1, edits.size())) {
            content = later.resource.edit().apply(content);
            if (!undone.resource.holdsIn(content)) {
                return Optional.of(Overlaps.undone(later.item.declared(), undone.item.declared())
                        .withHint(Messages.text("UndoneEdits.hint")));
            }
        }
        return Optional.empty();
    }
}
