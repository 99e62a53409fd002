package dev.suil.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.plan.order.HandlerOrder;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.step.HandlerRef;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.contract.RunHandlers;
import dev.suil.internal.types.packages.AptKey;
import dev.suil.internal.types.packages.AptPackages;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlannerTest {

    private static final Origin PLACE = new Origin("modules/m/module.yaml", 2, 3);

    @Test
    void resourceInTheDesiredStateIsNotPlanned() {
        NodeWork plan = plan(Setting.facts("a", "1"), module("m", set("a", "1")));

        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.modules()).extracting(ModuleWork::module).containsExactly("m");
    }

    @Test
    void changesArePlannedInOrderWithTheirLocations() {
        NodeWork plan = plan(
                Setting.facts("a", "", "b", "1", "c", ""), module("m", set("c", "1"), set("b", "1"), set("a", "1")));

        assertThat(resources(plan, 0)).containsExactly("c", "a");
        assertThat(plan.modules().get(0).resources().get(0).place()).isEqualTo(PLACE);
        assertThat(plan.certain()).hasSize(2);
    }

    @Test
    void laterResourcesArePlannedAgainstThePredictedState() {
        Setting second = new Setting("second", "a", "1", "");

        NodeWork plan = plan(Setting.facts("a", ""), module("m", set("a", "1")), module("n", declared(second)));

        assertThat(resources(plan, 0)).containsExactly("a");
        assertThat(resources(plan, 1)).isEmpty();
    }

    @Test
    void forceIssuesOperationsEvenIfNothingDiffers() {
        Desired forced = module("m", set("a", "1", "h")).with(true, true);

        NodeWork plan = plan(Setting.facts("a", "1"), forced);

        assertThat(resources(plan, 0)).containsExactly("a");
        assertThat(plan.modules().get(0).resources().get(0).changes()).isEmpty();
        assertThat(handlers(plan, 0)).containsExactly("m/h");
    }

    @Test
    void aHandlerRunsOnceAtTheEndOfItsModule() {
        NodeWork plan = plan(Setting.facts("a", "", "b", ""), module("m", set("a", "1", "h"), set("b", "1", "h")));

        assertThat(handlers(plan, 0)).containsExactly("m/h");
        assertThat(plan.modules().get(0).handlers().get(0).notifiedBy()).hasSize(2);
    }

    @Test
    void aHandlerOfAnUnchangedResourceDoesNotRun() {
        NodeWork plan = plan(Setting.facts("a", "1", "b", ""), module("m", set("a", "1", "h"), set("b", "1")));

        assertThat(handlers(plan, 0)).isEmpty();
    }

    @Test
    void handlersRunInDefinitionOrder() {
        NodeWork plan = plan(
                Setting.facts("a", "", "b", "", "c", ""),
                module("m", set("a", "1", "reboot", "i"), set("b", "1", "reload web"), set("c", "1", "h")));

        assertThat(handlers(plan, 0)).containsExactly("m/h", "m/reload web", "m/i", "m/reboot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void handlersKeepTheOrderOfEachListWhetherOrNotAnEarlierItemChanges(String earlier) {
        Desired module = module("m", set("a", "1", "restart web"), set("b", "1", "h", "restart web", "i"));

        assertThat(handlers(plan(Setting.facts("a", earlier, "b", ""), module), 0))
                .containsExactly("m/h", "m/restart web", "m/i");
        assertThat(new HandlerOrder(List.of(module)).warnings()).isEmpty();
    }

    @Test
    void listsThatDisagreeGetAWarningAndTheChangedOneDecides() {
        Desired module = module("m", set("a", "1", "restart web", "h"), set("b", "1", "h", "restart web"));

        assertThat(handlers(plan(Setting.facts("a", "1", "b", ""), module), 0)).containsExactly("m/h", "m/restart web");
        assertThat(handlers(plan(Setting.facts("a", "", "b", ""), module), 0)).containsExactly("m/restart web", "m/h");
        assertThat(new HandlerOrder(List.of(module)).warnings())
                .singleElement()
                .asString()
                .contains("'h' before 'restart web'");
    }

    @Test
    void listAgainstTheOrderOfDefinitionGetsAWarning() {
        Desired module = module("m", set("a", "1", "i", "h"));

        assertThat(handlers(plan(Setting.facts("a", ""), module), 0)).containsExactly("m/h", "m/i");
        assertThat(new HandlerOrder(List.of(module)).warnings())
                .singleElement()
                .asString()
                .contains("'h' runs before 'i'");
    }

    @Test
    void handlerOfAnotherModuleRunsAfterBothModules() {
        Facts facts = Setting.facts("a", "", "b", "");

        NodeWork forward = plan(facts, module("m", set("a", "1", "n/h")), module("n", set("b", "1", "h")));
        NodeWork backward = plan(facts, module("n", set("b", "1", "h")), module("m", set("a", "1", "n/h")));

        assertThat(handlers(forward, 0)).isEmpty();
        assertThat(handlers(forward, 1)).containsExactly("n/h");
        assertThat(handlers(backward, 0)).containsExactly("n/h");
        assertThat(handlers(backward, 1)).containsExactly("n/h");
    }

    @Test
    void sharedResourceChangesOnceAndNotifiesHandlersInBothModules() {
        NodeWork plan =
                plan(Setting.facts("a", ""), module("m", set("a", "1", "h")), module("n", set("a", "1", "restart x")));

        assertThat(resources(plan, 0)).containsExactly("a");
        assertThat(resources(plan, 1)).isEmpty();
        assertThat(handlers(plan, 0)).containsExactly("m/h");
        assertThat(handlers(plan, 1)).containsExactly("n/restart x");
    }

    @Test
    void pendingHandlersRunEvenThoughNothingDiffers() {
        Set<HandlerRef> pending =
                Set.of(new HandlerRef("m", "h"), new HandlerRef("gone", "h"), new HandlerRef("m", "gone"));

        NodeWork plan = Planner.plan(List.of(module("m", set("a", "1"))), Setting.facts("a", "1"), pending);

        assertThat(handlers(plan, 0)).containsExactly("m/h");
        assertThat(plan.modules().get(0).handlers().get(0).pending()).isTrue();
        assertThat(plan.forgotten())
                .containsExactlyInAnyOrder(new HandlerRef("gone", "h"), new HandlerRef("m", "gone"));
    }

    @Test
    void serviceThatIsNoLongerNotifiedIsNotPending() {
        Set<HandlerRef> pending = Set.of(
                new HandlerRef("m", "restart auditd"),
                new HandlerRef("m", "reload nginx"),
                new HandlerRef("n", "restart cron"),
                new HandlerRef("n", "reboot"));
        Desired n = module("n", set("b", "1", "restart cron"));
        Desired untouched = n.with(false, false);

        NodeWork plan = Planner.plan(
                List.of(module("m", set("a", "1", "reload nginx")), untouched), Setting.facts("a", "1"), pending);

        assertThat(handlers(plan, 0)).containsExactly("m/reload nginx");
        assertThat(plan.forgotten())
                .containsExactlyInAnyOrder(new HandlerRef("m", "restart auditd"), new HandlerRef("n", "reboot"));
    }

    @Test
    void restartSupersedesReloadOfTheSameService() {
        NodeWork plan = plan(
                Setting.facts("a", "", "b", "", "c", ""),
                module(
                        "m",
                        set("a", "1", "reload web"),
                        set("b", "1", "restart web.service"),
                        set("c", "1", "reload x")));
        ModuleWork module = plan.modules().get(0);
        ResourceId a = Setting.of("a", "").id();
        ResourceId b = Setting.of("b", "").id();

        assertThat(module.due(Set.of(a, b)))
                .extracting(due -> due.handler().name())
                .containsExactly("restart web.service");
        assertThat(module.due(Set.of(a)))
                .extracting(due -> due.handler().name())
                .containsExactly("reload web");
    }

    @Test
    void handlersRunAtExplicitPointsAndAtTheEndOfTheModule() {
        DeclaredResource run = declared(new RunHandlers(List.of()));

        NodeWork plan =
                plan(Setting.facts("a", "", "b", ""), module("m", set("a", "1", "h"), run, set("b", "1", "h", "i")));

        assertThat(plan.modules()).extracting(ModuleWork::module).containsExactly("m", "m");
        assertThat(resources(plan, 0)).containsExactly("a");
        assertThat(handlers(plan, 0)).containsExactly("m/h");
        assertThat(resources(plan, 1)).containsExactly("b");
        assertThat(handlers(plan, 1)).containsExactly("m/h", "m/i");
    }

    @Test
    void pendingHandlerRunsAtTheFirstRunHandlersStep() {
        Desired m = module("m", set("a", "1"), declared(new RunHandlers(List.of())), set("b", "1"));

        NodeWork plan = Planner.plan(List.of(m), Setting.facts("a", "1", "b", "1"), Set.of(new HandlerRef("m", "h")));

        assertThat(handlers(plan, 0)).containsExactly("m/h");
        assertThat(handlers(plan, 1)).isEmpty();
    }

    @Test
    void matchingResourceIsUndecidedIfAnEarlierOperationMayChangeIt() {
        NodeWork plan = plan(
                Setting.facts("a", "", "b", "", "c", ""),
                module("m", declared(Setting.bringing("a", "1", "b")), set("b", ""), set("c", "")));

        assertThat(plan.modules().get(0).resources())
                .extracting(one -> one.id().name(), PlannedResource::undecided)
                .containsExactly(tuple("a", false), tuple("b", true));
        assertThat(plan.certain()).containsExactly(Setting.of("a", "").id());
    }

    @Test
    void serviceIsUndecidedIfItsPackageMayStartIt() {
        PackageResource nginx = PackageResource.of("debian", List.of("nginx"), new PackageState.Present());
        Map<Fact<?, ?>, Object> facts = new HashMap<>(Map.of(SystemdUnits.of("nginx.service"), SystemdUnit.NOT_FOUND));
        nginx.reads().forEach(fact -> facts.put(fact, false));
        facts.put(
                new Fact<>(AptPackages.INSTANCE, new AptKey("nginx", null)),
                new PackageStatus(false, null, null, "1.22"));

        NodeWork plan = plan(
                Facts.of(facts),
                module("m", declared(nginx), declared(new SystemdServiceResource("nginx", true, true, null))));

        assertThat(plan.modules().get(0).resources())
                .extracting(PlannedResource::undecided)
                .containsExactly(false, true);
    }

    @Test
    void resourceThatAlreadyDiffersIsShownWithItsCurrentState() {
        NodeWork plan = plan(
                Setting.facts("a", "", "b", "old"),
                module("m", declared(Setting.bringing("a", "1", "b")), set("b", "new")));

        PlannedResource second = plan.modules().get(0).resources().get(1);
        assertThat(second.undecided()).isFalse();
        assertThat(second.changes().get(0).toString()).contains("old").contains("new");
    }

    @Test
    void anOptionalResourceThatCannotBePlannedIsAWarning() {
        DeclaredResource optional = ItemFields.declare(Setting.of("a", "1"), List.of(), true, PLACE);

        NodeWork plan = plan(Setting.facts("b", ""), module("m", optional, set("b", "1")));

        assertThat(resources(plan, 0)).containsExactly("b");
        assertThat(plan.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.place()).isEqualTo(PLACE));
    }

    @Test
    void selectedResourcesAreReplannedAgainstTheCurrentState() {
        List<Desired> all = List.of(module("m", set("a", "1", "h"), set("b", "1", "h"), set("c", "1")));

        List<PlannedResource> again = Planner.again(
                        all,
                        Setting.facts("a", "", "b", "1", "c", ""),
                        Set.of(Setting.of("b", "").id(), Setting.of("c", "").id()))
                .resources();

        assertThat(again).extracting(one -> one.id().name()).containsExactly("c");
    }

    @Test
    void unselectedModuleIsNotPlannedButItsHandlersCanBeNotified() {
        Desired m = module("m", set("a", "1", "n/h"));
        Desired n = module("n", set("b", "1"));
        Desired untouched = n.with(false, false);

        NodeWork plan = plan(Setting.facts("a", ""), m, untouched);

        assertThat(plan.modules()).extracting(ModuleWork::module).containsExactly("m");
        assertThat(handlers(plan, 0)).containsExactly("n/h");
    }

    @Test
    void onlyChangesThatInvolveASecretAreSecret() {
        Desired secret = Desired.of(
                "m",
                declarations(set("a", "sha256:0"), set("b", "1")),
                declarations(set("a", "tr0ub4dor"), set("b", "1")));

        NodeWork plan = plan(Setting.facts("a", "", "b", ""), secret);

        assertThat(plan.modules().get(0).resources().get(0).changes())
                .extracting(change -> change.what().toString(), StepChange::secret)
                .containsExactly(tuple("value", true), tuple("seen", false));
        assertThat(plan.modules().get(0).resources().get(1).changes()).noneMatch(StepChange::secret);
        assertThat(plan.modules().get(0).resources().get(0).changes().get(0).toString())
                .isEqualTo("value differs (secret)");
    }

    @Test
    void theStateIsComparedWithThePrivateRendering() {
        Desired secret = Desired.of("m", declarations(set("a", "sha256:0")), declarations(set("a", "tr0ub4dor")));

        assertThat(plan(Setting.facts("a", "tr0ub4dor"), secret).isEmpty()).isTrue();
    }

    @Test
    void everyResourceThatCannotBePlannedIsReported() {
        assertThatThrownBy(() -> plan(Facts.none(), module("m", set("a", "1"), set("b", "1")))
                        .orThrow())
                .isInstanceOfSatisfying(
                        SuilException.class,
                        e -> assertThat(e.problems()).hasSize(2).allSatisfy(problem -> {
                            assertThat(problem.place()).isEqualTo(PLACE);
                            assertThat(problem.code().id()).isEqualTo("module.code");
                        }));
    }

    private static NodeWork plan(Facts facts, Desired... modules) {
        return Planner.plan(List.of(modules), facts, Set.of());
    }

    static Desired module(String name, DeclaredResource... resources) {
        return Desired.open(name, declarations(resources));
    }

    static Declarations declarations(DeclaredResource... resources) {
        Map<String, Operation> handlers = new LinkedHashMap<>();
        handlers.put("h", Operation.of("h", "h"));
        handlers.put("i", Operation.of("i", "i"));
        return new Declarations(List.of(resources), handlers);
    }

    static DeclaredResource set(String name, String value, String... notifies) {
        return ItemFields.declare(Setting.of(name, value), List.of(notifies), PLACE);
    }

    static DeclaredResource declared(Resource resource) {
        return ItemFields.declare(resource, List.of(), PLACE);
    }

    private static List<String> resources(NodeWork plan, int module) {
        List<String> names = new ArrayList<>();
        plan.modules()
                .get(module)
                .resources()
                .forEach(resource -> names.add(resource.id().name()));
        return names;
    }

    private static List<String> handlers(NodeWork plan, int module) {
        return plan.modules().get(module).handlers().stream()
                .map(handler -> handler.handler().toString())
                .toList();
    }
}
