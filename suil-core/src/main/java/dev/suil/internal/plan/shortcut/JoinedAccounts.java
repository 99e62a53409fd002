package dev.suil.internal.plan.shortcut;

import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.write.Effect;
import dev.suil.internal.types.write.FolderScripts;
import dev.suil.internal.types.write.GroupReports;
import dev.suil.internal.types.write.ShellOperation;
import dev.suil.resource.Bytes;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** New users and edits of key files. Their own scripts run one after the other. */
final class JoinedAccounts implements Shortcut {
    /** They share the time limit of one operation. */
    private static final int MOST = 100;

    private final List<Operation> operations = new ArrayList<>();

    @Override
    public boolean add(Operation operation, List<PlannedResource> changes) {
        return operations.size() < MOST
                && ShellOperation.of(operation).batch() instanceof Effect.Known known
                && known.effect() instanceof Effect.Account
                && operations.add(operation);
    }

    /** The script holds passwords, so it arrives on standard input, where no other process can see it. */
    @Override
    public Operation operation(String summary) {
        List<Bytes> script = new ArrayList<>(List.of(Bytes.of(OtherUsers.AS)));
        int finished = 0;
        for (Operation operation : operations) {
            byte[] input = operation.input();
            if (input != null) {
                String line = "printf %s " + Sh.quote(new String(input, StandardCharsets.ISO_8859_1)) + " | ";
                script.add(Bytes.of(line.getBytes(StandardCharsets.ISO_8859_1)));
            }
            script.add(Bytes.of(
                    operation.user() == null
                            ? "(\n" + operation.script() + "\n)\n"
                            : Sh.words(List.of("suil_as", operation.user(), "set -e\numask 022\n" + operation.script()))
                                    + "\n"));
            script.add(Bytes.of("suil_finished " + ++finished + "\n"));
        }
        return Operation.of(
                        summary,
                        GroupReports.FUNCTIONS
                                + FolderScripts.STAGE
                                + Bundled.script(JoinedAccounts.class, "joined-accounts.sh"))
                .withInput(Bytes.joining(script));
    }
}
