package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.ssh.RunEvent.NodeResult;
import dev.suil.ssh.internal.event.Events.HandlerPlanned;
import dev.suil.ssh.internal.event.Events.OperationEnded;
import dev.suil.ssh.internal.event.Events.ResourcePlanned;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Facts that an operation may have changed are read again before the next change. */
final class RunEngineSecondLookTest extends RunEngineFixture {

    @Test
    void resourceUnaffectedByACommandCausesNoChangeOrNotification() {
        noting(declared(touch("made")), declared(absent("other"), "note"));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(of(OperationEnded.class)).extracting(OperationEnded::summary).containsExactly("run made");
        assertThat(ended("a").changes()).isEqualTo(1);
        assertThat(root.resolve("noted")).doesNotExist();
        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
    }

    @Test
    void unwantedFileCreatedByACommandIsRemovedInOrder() {
        noting(
                declared(command("made", "touch " + root + "/waited " + root + "/other")),
                declared(absent("other"), "note"),
                declared(file("after", "1\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(of(OperationEnded.class))
                .extracting(OperationEnded::summary)
                .containsExactly(
                        "run made", "remove " + root.resolve("other"), "write " + root.resolve("after"), "note");
        assertThat(root.resolve("noted")).hasContent("ran");
    }

    @Test
    void dryRunReportsUndecidedResources() {
        noting(declared(touch("made")), declared(absent("other"), "note"), declared(file("after", "1\n")));
        settings = settings.withDryRun(true);

        assertThat(apply().nodes()).containsEntry("a", NodeResult.WOULD_CHANGE);

        assertThat(of(ResourcePlanned.class))
                .extracting(
                        planned -> planned.resource().type(),
                        planned -> planned.step().undecided())
                .containsExactly(tuple("command", false), tuple("file", true), tuple("file", false));
        assertThat(of(HandlerPlanned.class))
                .extracting(HandlerPlanned::undecided)
                .containsExactly(true);
        assertThat(ended("a").changes()).isEqualTo(2);
    }

    @Test
    void commandDoesNotRunIfItHasBecomeUnnecessary() throws IOException {
        Files.writeString(root.resolve("built"), "2\n");
        Command isBuilt = new Command(List.of("cmp", root + "/source", root + "/built"), false);
        noting(
                declared(file("source", "2\n")),
                declared(
                        new CommandResource(
                                "build",
                                new CommandRun(new Command(List.of("false"), true), root.toString(), Map.of(), null),
                                new CommandResource.When(null, isBuilt, null, null, false, null),
                                null,
                                null),
                        "note"));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(ended("a").changes()).isEqualTo(1);
        assertThat(root.resolve("noted")).doesNotExist();
    }

    @Test
    void nextModuleDoesNotRepeatTheWorkOfAHandler() {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(declared(file("one", "1\n"), "make")),
                                Map.of("make", Operation.of("make", "printf '2\\n' >" + root.resolve("two")))))
                .module("n", () -> declare(file("two", "2\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(of(OperationEnded.class))
                .extracting(OperationEnded::summary)
                .containsExactly("write " + root.resolve("one"), "make");
    }

    @Test
    void changeThatHasBecomeImpossibleFailsLikeAnOperation() {
        noting(
                declared(file("one", "1\n"), "note"),
                declared(command("made", "mkdir " + root.resolve("two") + "; touch " + root.resolve("waited"))),
                declared(file("two", "2\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.FAILED);

        assertThat(ended("a").message()).contains("two is a directory");
        assertThat(root.resolve("noted")).hasContent("ran");
    }

    @Test
    void manyFilesInANewDirectoryTakeNoMoreExecsThanOneFile() {
        List<Resource> resources = new ArrayList<>();
        resources.add(DirectoryResource.of(root.resolve("many").toString(), Attributes.ANY));
        for (int i = 0; i < 500; i++) {
            resources.add(file("many/" + i, i + "\n"));
        }
        inputs.node("a", null).module("m", () -> declare(resources.toArray(Resource[]::new)));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(nodes.execs.get()).isEqualTo(4);
        assertThat(of(OperationEnded.class)).hasSize(2);
        assertThat(root.resolve("many/499")).hasContent("499");
    }

    private void noting(DeclaredResource... resources) {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(resources),
                                Map.of("note", Operation.of("note", "echo ran >>" + root.resolve("noted")))));
    }

    private Resource absent(String name) {
        return FileResource.absent(root.resolve(name).toString());
    }

    /** A command that creates a file. */
    private Resource touch(String name) {
        Command touch = new Command(List.of("touch", root.resolve(name).toString()), false);
        Bytes nothing = null;
        return new CommandResource(
                name,
                new CommandRun(touch, null, Map.of(), nothing),
                new CommandResource.When(root.resolve(name).toString(), null, null, null, false, null),
                null,
                null);
    }
}
