package dev.suil.internal.types.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Command;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A condition gets the answer of {@code sh -c}, whether or not it has a shell of its own. */
@Tag(Tier.VERIFY)
final class CommandChecksTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test -d /",
                "test ! -d / || test -f /",
                "test -f / || test a = a && test -d /",
                "test -unknown a b",
                "test -d / && exit 1",
                "test -d / && testing=1",
                "test -d / ||",
                "test -d /; exit",
                "test a = a # b"
            })
    void conditionGetsTheAnswerOfItsOwnShell(String line) throws IOException, InterruptedException {
        CommandCheck check = new CommandCheck.Succeeds(new Command(List.of(line), true), null);
        List<CommandCheck> checks = List.of(check, new CommandCheck.Exists("/"));
        byte[] printed = new ProcessBuilder("sh", "-c", CommandChecks.INSTANCE.script(checks))
                .start()
                .getInputStream()
                .readAllBytes();

        assertThat(CommandChecks.INSTANCE.parse(printed, checks).values())
                .containsExactly(new ProcessBuilder("sh", "-c", line).start().waitFor() == 0, true);
    }
}
