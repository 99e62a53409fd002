package dev.suil.internal.types.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.state.undo.Undo;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.facts.CommandCheck;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunAsTest {

    private static final Command THERE = new Command(List.of("psql -c 'SELECT 1'"), true);

    @Test
    void checksRunAsTheSameUserAsTheCommand() {
        CommandResource command = new CommandResource(
                "role",
                new CommandRun(new Command(List.of("createuser", "ann"), false), null, Map.of(), null),
                new CommandResource.When("/x", THERE, null, null, false, null),
                null,
                null);
        RunAs resource = new RunAs(command, "postgres");
        Fact<CommandCheck, Boolean> there =
                new Fact<>(CommandChecks.INSTANCE, new CommandCheck.Succeeds(THERE, "postgres"));
        Fact<CommandCheck, Boolean> file = CommandChecks.exists("/x");

        Plan due = resource.plan(Facts.of(Map.of(there, false, file, false)), false);

        assertThat(resource.reads()).containsExactlyInAnyOrder(there, file);
        assertThat(due.operations()).extracting(Operation::user).containsExactly("postgres");
        assertThat(due.predicted()).containsEntry(there, true);
        assertThat(resource.plan(Facts.of(Map.of(there, true, file, false)), false))
                .isEqualTo(Plan.nothing());
    }

    @Test
    void fileFillsTheSameFactsForEveryUser() {
        FileResource file = FileResource.of("/etc/x", Bytes.of("a"), Attributes.ANY);

        assertThat(new RunAs(file, "ann").fills()).isEqualTo(file.fills()).isNotEmpty();
    }

    @Test
    void undoBackupDoesNotDependOnTheUser() {
        DirectoryResource removed = new DirectoryResource("/srv/x", Attributes.ANY, true, true);

        assertThat(Undo.saving(new RunAs(removed, "ann").footprint()))
                .isEqualTo(Undo.saving(removed.footprint()))
                .containsExactly("tree /srv/x");
    }
}
