package dev.suil.internal.plan;

import static dev.suil.internal.plan.PlannerTest.declarations;
import static dev.suil.internal.plan.PlannerTest.declared;
import static dev.suil.internal.plan.PlannerTest.module;
import static dev.suil.internal.plan.PlannerTest.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.module.declare.DeclarationChecks;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.command.CommandRun;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.BlockEdit;
import dev.suil.internal.types.edit.BlockResource;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DeclarationChecksTest {

    @Test
    void conflictingDeclarationsAreReportedWithBothLocations() {
        DeclaredResource other =
                ItemFields.declare(Setting.of("a", "2"), List.of(), new Origin("modules/n/module.yaml", 9, 3));

        List<Problem> problems = DeclarationChecks.problems(List.of(module("m", set("a", "1")), module("n", other)));

        assertThat(problems).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo(ProblemCode.MODULE_RESOURCE);
            assertThat(problem.place()).hasToString("modules/n/module.yaml:9:3");
            assertThat(problem.other()).hasToString("modules/m/module.yaml:2:3");
        });
    }

    @Test
    void twoIdenticalCommandsNeedNames() {
        assertThat(DeclarationChecks.problems(List.of(module("m", psql("psql", "/ann"), psql("psql", "/bob")))))
                .extracting(Problem::hint)
                .containsExactly("give each its own 'name'");
        assertThat(DeclarationChecks.problems(List.of(module("m", psql("ann", "/ann"), psql("bob", "/bob")))))
                .isEmpty();
    }

    private static DeclaredResource psql(String name, String creates) {
        return declared(new CommandResource(
                name,
                new CommandRun(new Command(List.of("psql"), true), null, Map.of(), null),
                new CommandResource.When(creates, null, null, null, false, null),
                null,
                null));
    }

    @Test
    void identicalDeclarationsAreAllowed() {
        assertThat(DeclarationChecks.problems(
                        List.of(module("m", set("a", "1"), set("a", "1")), module("n", set("a", "1")))))
                .isEmpty();
    }

    @Test
    void writingAndEditingOneFileIsReportedWithBothLocations() {
        DeclaredResource whole = declared(FileResource.of("/etc/x", Bytes.of("a"), Attributes.ANY));
        DeclaredResource part = ItemFields.declare(
                new BlockResource(
                        new EditedFile("/etc/x", true, null, false),
                        new BlockEdit(BlockResource.MARKER, Bytes.of("b"), Anchor.END, false, false)),
                List.of(),
                new Origin("modules/n/module.yaml", 9, 3));

        for (List<Desired> order : List.of(
                List.of(module("m", whole), module("n", part)), List.of(module("n", part), module("m", whole)))) {
            assertThat(DeclarationChecks.problems(order)).singleElement().satisfies(problem -> {
                assertThat(problem.message()).contains("file /etc/x", "block /etc/x", "undo each other");
                assertThat(problem.other()).isNotNull();
            });
        }
        assertThat(DeclarationChecks.problems(List.of(
                        module("m", declared(new FileResource("/etc/x", null, Attributes.ANY, false, null, false))),
                        module("n", part))))
                .isEmpty();
    }

    @Test
    void linkInPlaceOfADirectoryIsReported() {
        assertThat(DeclarationChecks.problems(List.of(module(
                        "m",
                        declared(new DirectoryResource("/srv/x", Attributes.ANY, false, false, false, Set.of())),
                        declared(LinkResource.of("/srv/x", "/y"))))))
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("link /srv/x and directory /srv/x"));
    }

    @Test
    void unknownHandlerGetsASuggestion() {
        List<Problem> problems = DeclarationChecks.problems(List.of(
                module("m", set("a", "1", "relaod web"), set("b", "1", "n/none"), set("c", "1", "gone/h")),
                module("n")));

        assertThat(problems)
                .hasSize(3)
                .allSatisfy(problem -> assertThat(problem.place()).isNotNull());
        assertThat(problems)
                .extracting(Problem::message)
                .containsExactly(
                        "module 'm' has no handler 'relaod web'",
                        "module 'n' has no handler 'none'",
                        "the node has no module 'gone' to notify");
    }

    @Test
    void builtInHandlersAndHandlersOfOtherModulesAreKnown() {
        assertThat(DeclarationChecks.problems(List.of(
                        module("m", set("a", "1", "reload web", "restart web", "reboot", "n/h", "n/reload web")),
                        module("n"))))
                .isEmpty();
    }

    @Test
    void secretInAResourceIdIsRefused() {
        assertThat(problems(declarations(set("sha256:0", "1")), declarations(set("plain", "1"))))
                .contains("a secret in the path or name of setting sha256:0")
                .doesNotContain("plain");
    }

    @Test
    void secretInAFactQueryIsRefused() {
        assertThat(problems(
                        declarations(declared(new Setting("a", "sha256:0", "1", ""))),
                        declarations(declared(new Setting("a", "plain", "1", "")))))
                .contains("a secret in the checks of setting a")
                .doesNotContain("plain");
    }

    @Test
    void secretCannotControlWhichResourcesAreDeclared() {
        assertThat(problems(declarations(set("a", "1")), declarations(set("a", "1"), set("b", "1"))))
                .contains("a secret decides");
    }

    @Test
    void secretInAValueIsAllowed() {
        assertThat(problems(declarations(set("a", "sha256:0")), declarations(set("a", "plain"))))
                .isEqualTo("[]");
    }

    private static String problems(Declarations shown, Declarations applied) {
        try {
            return DeclarationChecks.problems(List.of(Desired.of("m", shown, applied)))
                    .toString();
        } catch (SuilException e) {
            return e.problems().toString();
        }
    }

    @Test
    void publicAndPrivateRenderingsArePairedByResourceId() {
        Desired desired = Desired.of(
                "m",
                declarations(set("a", "sha256:0"), set("b", "1"), set("c", "sha256:1")),
                declarations(set("c", "tr0ub4dor"), set("a", "plain"), set("b", "1")));

        assertThat(desired.resources())
                .allSatisfy(item -> assertThat(item.applied().id()).isEqualTo(item.id()))
                .extracting(Desired.Item::hasSecret)
                .containsExactly(true, false, true);
        assertThat(desired.toString() + desired.resources()).doesNotContain("tr0ub4dor", "plain");
    }
}
