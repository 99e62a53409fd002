package dev.suil.ssh.internal.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.ssh.internal.stored.ReviewedPlan;
import dev.suil.ssh.internal.stored.StoredPlan;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program cannot do more than it selected, and no setting is ignored. */
final class RunGuardsTest extends WorkspaceFixture {

    @BeforeEach
    void twoNodes() throws IOException {
        write("data/common.yaml", "deployment: {}");
        write("data/roles/web.yaml", "modules: [one, two]");
        write("data/nodes/a.yaml", "role: web");
        write("data/nodes/b.yaml", "role: web");
        for (String module : List.of("one", "two")) {
            write(
                    "modules/" + module + "/module.yaml",
                    "resources:",
                    "  - {file: " + root + "/" + module + ", content: x, notify: wake}",
                    "handlers:",
                    "  wake: {command: 'true " + module + "'}");
        }
    }

    @Test
    void emptyListOfNodesIsRefused() {
        assertThatThrownBy(() -> Run.all().only(List.of())).hasMessageContaining("the list of nodes is empty");
    }

    @Test
    void emptySetOfModulesIsRefused() {
        assertThatThrownBy(() -> settings.withModules(Set.of())).hasMessageContaining("the set of modules is empty");
    }

    @Test
    void emptyNamesSelectNothing() {
        Run all = Run.all();
        for (Run run : List.of(Run.role(""), Run.node(""), all.limit(""), all.limit("!"), all.phase(""))) {
            assertThatThrownBy(() -> apply(run)).isInstanceOf(SuilException.class);
            assertThatThrownBy(() -> SuilRun.of(open(), run, settings).facts(events::add))
                    .isInstanceOf(SuilException.class);
            assertThatThrownBy(() -> SuilRun.of(open(), run, settings).exec("true", null, events::add))
                    .isInstanceOf(SuilException.class);
        }
        assertThat(nodes.connections).hasValue(0);
    }

    @Test
    @Tag(Tier.VERIFY)
    void conditionHoldsWhileTheOsIsUnknown() {
        Run run = Run.all().where(node -> node.name().equals("b"));

        assertThat(SuilRun.of(open(), run, settings)
                        .exec("true", null, events::add)
                        .nodes())
                .containsOnlyKeys("b");
        assertThat(SuilRun.of(open(), run, settings).facts(events::add).nodes()).containsOnlyKeys("b");
    }

    @Test
    void scriptsAreRefusedInADryRun() {
        String script = "touch " + root + "/dry";
        RunSetup dry = settings.withDryRun(true);

        assertThatThrownBy(() -> on(dry).exec(script, null, events::add)).hasMessageContaining("withDryRun");
        assertThatThrownBy(() -> on(dry).read(script, (node, out) -> {}, events::add))
                .hasMessageContaining("withDryRun");
        assertThat(root.resolve("dry")).doesNotExist();
    }

    @Test
    @Tag(Tier.VERIFY)
    void dryRunDropsNoHandler() {
        on(settings.withHandlersLater(true)).apply(events::add);

        assertThat(dropped(settings.withDryRun(true))).containsExactly("one/wake", "two/wake");
        assertThat(dropped(settings)).containsExactly("one/wake", "two/wake");
    }

    @Test
    @Tag(Tier.VERIFY)
    void onlyHandlersOfTheSelectedModulesAreDropped() {
        on(settings.withHandlersLater(true)).apply(events::add);

        assertThat(dropped(settings.withModules(Set.of("two")))).containsExactly("two/wake");
        assertThat(dropped(settings)).containsExactly("one/wake");
    }

    @Test
    @Tag(Tier.VERIFY)
    void settingsOfAnApplyAlsoServeOtherMethods() {
        RunSetup planned = settings.withPlan(new ReviewedPlan(
                new StoredPlan(
                        Map.of("all", true),
                        null,
                        false,
                        List.of(),
                        false,
                        "now",
                        List.of(),
                        List.of(),
                        StoredFormat.NUMBER,
                        StoredFormat.VERSION,
                        false,
                        List.of(),
                        List.of(),
                        Map.of()),
                Map.of()));
        RunSetup one = settings.withModules(Set.of("one"));

        for (RunSetup shared : List.of(planned, one, settings.withHandlersLater(true))) {
            assertThat(on(shared).exec("true", null, events::add).ok()).isTrue();
            assertThat(on(shared).facts(events::add).ok()).isTrue();
            assertThat(on(shared)
                            .history(Instant.EPOCH, (node, log) -> {}, events::add)
                            .ok())
                    .isTrue();
            assertThat(dropped(shared)).isEmpty();
        }
    }

    @Test
    void valuesOutOfRangeAreRefused() {
        for (Duration limit : List.of(Duration.ofSeconds(-1), Duration.ZERO)) {
            assertThatThrownBy(() -> settings.withTimeout(limit)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> settings.withParallel(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> settings.withKeep(-1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void invalidUserIsRefused() {
        assertThatThrownBy(() -> on(settings).exec("true", "", events::add)).hasMessageContaining("user name");
    }

    @Test
    void misspeltModuleIsFoundBeforeTheOsIsRead() {
        assertThatThrownBy(() -> on(settings.withModules(Set.of("twoo"))).apply(events::add))
                .hasMessageContaining("did you mean 'two'");
        assertThat(nodes.connections).hasValue(0);
    }

    @Test
    void hintAboutKeysNamesTheSetting() {
        assertThatThrownBy(() -> on(settings.withAgeKeys(List.of("wrong"))).apply(events::add))
                .hasMessageContaining("withAgeKeys");
    }

    private SuilRun on(RunSetup with) {
        return SuilRun.of(open(), Run.node("a"), with);
    }

    private List<String> dropped(RunSetup with) {
        List<String> dropped = new ArrayList<>();
        on(with).dropHandlers(null, (node, handlers) -> dropped.addAll(handlers), events::add);
        return dropped;
    }
}
