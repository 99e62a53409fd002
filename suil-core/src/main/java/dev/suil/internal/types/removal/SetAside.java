package dev.suil.internal.types.removal;

import dev.suil.internal.statefolder.StateFolder;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.write.Effect;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.List;

/** Keeps a copy of a file that is about to go, for root only. */
public final class SetAside {

    private SetAside() {}

    /**
     * The host compares the file itself, because it can change after the plan. A digest is no part of a script.
     *
     * @param kind the folder below {@code aside}
     * @param known the starts of the digests of the contents that need no copy
     */
    public static Operation copy(String summary, String kind, String path, List<String> known) {
        String script = StateFolder.paths() + OtherUsers.ENTER + OtherUsers.FOLLOW + "kind=" + kind + " path="
                + Sh.quote(path) + "\n" + Bundled.script(SetAside.class, "keep-copy.sh");
        return new Effect.AsRoot()
                .of(Operation.of(summary, script).withInput(Bytes.of(String.join(" ", known) + "\n")));
    }

    /** Returns {@code removal} with a copy of the file at {@code path} first. */
    public static Work before(Work removal, String path) {
        List<Operation> operations = new ArrayList<>(removal.operations());
        operations.add(0, copy(Messages.text("SetAside.keep", path), "removed", path, List.of()));
        return new Work(removal.changes(), operations, removal.predicted(), removal.unforeseen(), removal.risks());
    }
}
