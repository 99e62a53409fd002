package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.resource.Operation;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests pending handlers, which have been notified but have not run yet. */
final class RunEngineHandlersTest extends RunEngineFixture {

    @Test
    void pendingHandlersRunInTheNextApplyEvenIfNothingDiffers() throws IOException {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(declared(file("one", "1\n"), "note")),
                                Map.of("note", Operation.of("note", "echo ran >>" + root.resolve("noted")))));
        apply();
        Files.writeString(nodes.state("a").resolve("owed"), "m/note\ngone/x\n");

        RunResult result = apply();

        assertThat(result.nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(root.resolve("noted")).hasContent("ran\nran\n");
        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .anyMatch(text -> text.contains("gone/x"));
        nodes.reset();
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
        assertThat(nodes.execs.get()).isEqualTo(1);
    }

    @Test
    void handlersRunBeforeTheResourcesThatNeedThem() {
        Path noted = root.resolve("noted");
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(
                                        declared(file("one", "1\n"), "note"),
                                        declared(new RunHandlers(List.of())),
                                        declared(
                                                command("two", "grep ran " + noted + " && touch " + root + "/waited"))),
                                Map.of("note", Operation.of("note", "echo ran >>" + noted))));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(noted).hasContent("ran");
        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
    }

    @Test
    void deferredHandlersStayPendingUntilTheNextApply() {
        Path noted = root.resolve("noted");
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(declared(file("one", "1\n"), "note")),
                                Map.of("note", Operation.of("note", "echo ran >>" + noted))));
        settings = settings.withHandlersLater(true);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(noted).doesNotExist();
        assertThat(nodes.state("a").resolve("owed")).hasContent("m/note");
        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);

        settings = settings.withHandlersLater(false);
        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);
        assertThat(noted).hasContent("ran");
        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
    }

    @Test
    void undeclaredPendingHandlerIsDroppedOnceEvenWithoutChanges() throws IOException {
        inputs.node("a", null).module("m", () -> declare(file("one", "1\n")));
        apply();
        Files.writeString(nodes.state("a").resolve("owed"), "m/restart auditd\n");

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);

        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .anyMatch(text -> text.contains("m/restart auditd"));
    }
}
