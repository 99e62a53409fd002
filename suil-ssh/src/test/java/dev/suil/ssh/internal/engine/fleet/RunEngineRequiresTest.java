package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.command.WaitForResource;
import dev.suil.resource.Command;
import dev.suil.resource.Resource;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events.Notice;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Modules that require a changed one are checked again, so that a health check stops a rollout at the first node. */
final class RunEngineRequiresTest extends RunEngineFixture {

    @BeforeEach
    void page() throws IOException {
        Files.writeString(root.resolve("page"), "good 1\n");
        inputs.node("a", null).node("b", null).requires("site", "web").requires("health", "site");
    }

    private void deploy(String page, Resource health) {
        inputs.module("web", () -> declare(file("page", page)))
                .module("site", () -> declare())
                .module("health", () -> declare(health))
                .module("other", () -> declare(command("other", "touch " + root.resolve("waited"))));
    }

    @Test
    void failedWaitStopsTheRollout() {
        deploy("bad\n", new WaitForResource("the page", new Command(List.of("grep good " + root + "/page"), true), 1));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED).containsEntry("b", NodeResult.NOT_REACHED);
        assertThat(ended("a").message()).contains("wait_for the page");
    }

    @Test
    void skippedCheckCausesAWarningWithAHint() {
        deploy("good 2\n", published());
        settings = settings.withModules(Set.of("web"));
        apply();

        // The nodes share their files, so only the first has a change.
        assertThat(of(Notice.class))
                .filteredOn(notice -> notice.node().isPresent())
                .singleElement()
                .satisfies(notice -> assertThat(notice.message()).endsWith("add --module health"));

        deploy("good 3\n", published());
        settings = settings.withModules(Set.of("web", "health"));
        apply();

        assertThat(of(Notice.class)).noneMatch(notice -> notice.message().contains("not checked"));
        assertThat(root.resolve("published")).hasContent("good 3");
    }

    @Test
    void commandRunsIfItHasBecomeNecessary() {
        deploy("good 2\n", published());

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(root.resolve("published")).hasContent("good 2");
    }

    @Test
    void withoutAChangeNothingIsReadAgain() throws IOException {
        Files.writeString(root.resolve("published"), "good 1\n");
        Files.createFile(root.resolve("waited"));
        deploy("good 1\n", published());
        apply();
        nodes.reset();

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);

        assertThat(nodes.execs.get()).isEqualTo(2);
        assertThat(of(OperationEnded.class)).isEmpty();
    }

    private Resource published() {
        @Nullable String none = null;
        return new CommandResource(
                "publish",
                new CommandRun(new Command(List.of("cp page published"), true), root.toString(), Map.of(), null),
                new CommandResource.When(
                        none,
                        new Command(List.of("cmp", root + "/page", root + "/published"), false),
                        null,
                        null,
                        false,
                        null),
                null,
                null);
    }
}
