package dev.suil.internal.plan.shortcut;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.Effect;
import dev.suil.internal.types.base.FileScripts;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Edits of one file. The host gets their result, and validates and writes it once. */
final class JoinedEdits implements Shortcut {
    private final List<Effect.Edit> edits = new ArrayList<>();

    @Override
    public boolean add(Operation operation, List<PlannedResource> changes) {
        return operation.user() == null
                && operation.batch() instanceof Effect.Known known
                && known.effect() instanceof Effect.Edit edit
                && (edits.isEmpty() || continues(edit, edits.get(edits.size() - 1)))
                && edits.add(edit);
    }

    /** A file can be valid only with both of two edits. */
    @Override
    public int fewest() {
        return !edits.isEmpty() && edits.get(0).validate() != null ? 2 : Shortcut.super.fewest();
    }

    private static boolean continues(Effect.Edit edit, Effect.Edit last) {
        return edit.path().equals(last.path())
                && last.after().equals(edit.before())
                && Objects.equals(edit.validate(), last.validate());
    }

    @Override
    public Operation operation(String summary) {
        Effect.Edit first = edits.get(0);
        Bytes digest = Bytes.of((first.before() == null ? "" : first.before().sha256()) + "\n");
        String write = Bundled.script(JoinedEdits.class, "joined-edits.sh");
        return Operation.of(
                        summary,
                        Shortcut.declining(FileScripts.replace(
                                first.path(), Attributes.ANY, first.fresh(), first.validate(), write)))
                .withInput(Bytes.joining(
                        List.of(digest, edits.get(edits.size() - 1).after())));
    }
}
