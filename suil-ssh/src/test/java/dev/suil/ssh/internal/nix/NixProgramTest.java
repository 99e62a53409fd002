package dev.suil.ssh.internal.nix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.VERIFY)
@Needs(programs = "nix-store")
final class NixProgramTest {

    /** Nix writes the schema's version last. Two processes that both find it missing can get in each other's way. */
    @Test
    void newStoreIsCompleteBeforeAnyCommandStarts(@TempDir Path root) throws ExecutionException, InterruptedException {
        try (NixProgram nix = new NixProgram(() -> false, ChildEnvironment.withoutWorkspace())) {
            Callable<String> schema = () -> {
                ProcessBuilder command = new ProcessBuilder("cat", root + "/nix/var/nix/db/schema");
                command.environment().put("NIX_REMOTE", "local?root=" + root);
                return nix.run(command);
            };

            for (Future<String> one : List.of(NixProgram.background(schema), NixProgram.background(schema))) {
                assertThat(one.get().strip()).containsOnlyDigits();
            }
        }
    }
}
