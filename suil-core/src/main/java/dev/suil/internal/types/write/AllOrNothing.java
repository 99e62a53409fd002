package dev.suil.internal.types.write;

import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins several operations into one that either succeeds or changes nothing: if a part fails, the files that earlier
 * parts changed are restored. If the connection is lost, all parts still finish together.
 */
public final class AllOrNothing {

    private AllOrNothing() {}

    /** Returns the plan with its operations joined into one. */
    public static Work of(String summary, Work plan, List<String> files, String undo) {
        return plan.operations().size() < 2
                ? plan
                : new Work(
                        plan.changes(),
                        List.of(of(summary, plan.operations(), files, undo)),
                        plan.predicted(),
                        plan.unforeseen(),
                        plan.risks());
    }

    /**
     * Joins {@code operations} into one operation that runs them in order.
     *
     * @param files the files that they change, which are restored if one of them fails
     * @param undo script lines that then undo all other changes
     */
    public static Operation of(String summary, List<Operation> operations, List<String> files, String undo) {
        StringBuilder keep = new StringBuilder();
        StringBuilder restore = new StringBuilder("  :\n");
        for (int i = 0; i < files.size(); i++) {
            String file = i + " " + Sh.quote(files.get(i));
            keep.append("suil_save ").append(file).append('\n');
            restore.append("  suil_restore ")
                    .append(file)
                    .append(" || echo ")
                    .append(Sh.quote(Messages.text("AllOrNothing.cannotRestore", files.get(i))))
                    .append(" >&2\n");
        }
        StringBuilder script = new StringBuilder(
                        FolderScripts.STAGE + Bundled.script(AllOrNothing.class, "all-or-nothing.sh"))
                .append("suil_put_back() {\n  set +e\n")
                .append(restore)
                .append(undo)
                .append("}\n")
                .append(Bundled.script(AllOrNothing.class, "put-back.sh"))
                .append(keep);
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        for (Operation operation : operations) {
            byte @Nullable [] own = operation.input();
            if (own != null) {
                input.writeBytes(Base64.getEncoder().encode(own));
                input.write('\n');
            }
            script.append(own == null ? "(\n" : "suil_input | (\n")
                    .append(operation.script())
                    .append(own == null ? ") </dev/null\n" : ")\n");
        }
        Operation whole = Operation.of(summary, script.toString());
        return new Effect.Several(List.copyOf(operations))
                .of(input.size() == 0 ? whole : whole.withInput(input.toByteArray()));
    }
}
