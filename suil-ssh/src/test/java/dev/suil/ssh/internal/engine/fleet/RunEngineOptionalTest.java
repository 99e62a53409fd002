package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunEvent.NodeResult;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The failure of an optional resource is a warning. */
final class RunEngineOptionalTest extends RunEngineFixture {

    @Test
    void runContinuesWithoutTheHandlersOfFailedResources() {
        inputs.node("a", null)
                .module(
                        "m",
                        () -> new Declarations(
                                List.of(optional(failing("broken"), "other"), declared(file("one", "1\n"), "note")),
                                Map.of(
                                        "note", Operation.of("note", "echo ran >>" + root.resolve("noted")),
                                        "other", Operation.of("other", "echo ran >>" + root.resolve("othered")))))
                .module("n", () -> declare(file("two", "2\n")));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.CHANGED);

        assertThat(ended("a").changes()).isEqualTo(2);
        assertThat(root.resolve("noted")).exists();
        assertThat(root.resolve("othered")).doesNotExist();
        assertThat(root.resolve("two")).exists();
        assertThat(nodes.state("a").resolve("owed")).doesNotExist();
        assertThat(of(RunEvent.Notice.class))
                .extracting(RunEvent.Notice::message)
                .anyMatch(text -> text.startsWith("warning: command broken") && text.contains("because"));
    }

    @Test
    void aNodeWhereOnlyOptionalResourcesFailIsUnchanged() {
        inputs.node("a", null).module("m", () -> new Declarations(List.of(optional(failing("broken"))), Map.of()));

        assertThat(apply().nodes()).containsEntry("a", NodeResult.UNCHANGED);
    }

    private static DeclaredResource optional(Resource resource, String... notifies) {
        return ItemFields.declare(resource, List.of(notifies), true, StubInputs.PLACE);
    }
}
