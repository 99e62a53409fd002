package dev.suil.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.example.Buggy;
import dev.suil.LayerSource;
import dev.suil.OpenWorkspace;
import dev.suil.PhaseRule;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.diff.NodeResources;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.module.Module;
import dev.suil.module.Resources;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunResult.Failure;
import dev.suil.ssh.RunResult.FailureCode;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program learns if its own code throws, or if a node does not finish. */
@Tag(Tier.VERIFY)
final class ProgramFailuresTest {

    private static final String FRAME = "com.example.Buggy.reach(Buggy.java:";
    private static final WorkspaceOptions OPTIONS = WorkspaceOptions.defaults().withType(Buggy.class);

    private final EmbeddedNode host = EmbeddedNode.confined();

    @TempDir
    Path folder;

    ProgramFailuresTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new",
                "resources",
                "id",
                "reads",
                "needs",
                "footprint",
                "removes",
                "declaredRisks",
                "notifies",
                "name",
                "dependsOnAnything",
                "contradiction",
                "beside"
            })
    void bugInADeclarationIsExplainedByEveryCall(String method) throws IOException {
        OpenWorkspace opened = open(OPTIONS, item(method, "x") + ", " + item(method, "y"));

        explained(catchThrowable(() -> SuilException.throwIfAny(opened.check().problems())), "buggy one");
        explained(planned(opened), "buggy one");
        explained(() -> run(opened).apply(event -> {}).failures(), "buggy one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resources", "footprint", "declaredRisks"})
    void diffAndPolicyExplainABug(String method) throws IOException {
        OpenWorkspace good = open(OPTIONS, item("none", "x"));
        OpenWorkspace bad = open(OPTIONS, item(method, "x"));

        explained(
                catchThrowable(() ->
                        SuilException.throwIfAny(WorkspaceDiff.of(good, bad).problems())),
                "buggy one");
        explained(catchThrowable(() -> NodeResources.of(bad, Run.node("web-01"), null)), "buggy one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "isKnown", "script", "parse", "shown"})
    void bugThatNeedsAHostDoesNotBlameIt(String method) throws IOException {
        OpenWorkspace opened = open(OPTIONS, item(method, "x"));

        explained(() -> run(opened).apply(event -> {}).failures(), "buggy one");
        if (!method.equals("shown")) {
            explained(planned(opened), "buggy one");
            explained(() -> run(opened).plan().failures(), "buggy one");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "resources", "footprint", "plan"})
    void causeShowsNoSecret(String method) throws IOException {
        OpenWorkspace opened = open(OPTIONS.withSecret("m.password", "tr0ub4dor"), item(method, "{{ password }}"));

        assertThat(printed(planned(opened)))
                .contains(FRAME, "ArithmeticException")
                .doesNotContain("tr0ub4dor");
        Failure failure = run(opened).apply(event -> {}).failures().get("web-01");
        assertThat(failure.message()).contains(FRAME).doesNotContain("tr0ub4dor");
        assertThat(printed(failure.cause().orElseThrow())).contains(FRAME).doesNotContain("tr0ub4dor");
    }

    @Test
    void bugInAModuleIsExplained() throws IOException {
        explained(planned(withCode(resources -> Buggy.reach("", "", "x"))), "m: the module's code");
        explained(planned(withCode(resources -> resources.add(new Buggy("one", "reads", "x")))), "buggy one");
    }

    @Test
    void bugInAConnectorIsExplained() throws IOException {
        RunSettings settings = RunSettings.defaults().withConnector((node, address) -> {
            Buggy.reach("", "", "x");
            throw new AssertionError();
        });
        OpenWorkspace opened = open(OPTIONS, "");

        explained(
                () -> SuilRun.of(opened, Run.all(), settings).apply(event -> {}).failures(), "");
        explained(
                () -> SuilRun.of(opened, Run.all(), settings)
                        .exec("true", null, event -> {})
                        .failures(),
                "");
    }

    @Test
    void failedSourceKeepsItsCause() throws IOException {
        IOException refused = new IOException("refused", new IllegalStateException("SQL"));
        LayerSource source = new LayerSource() {
            @Override
            public Set<String> names(String below) {
                return Set.of();
            }

            @Override
            public Optional<Text> read(String path) throws IOException {
                if (path.equals("data/modules/m.yaml")) {
                    throw refused;
                }
                return Optional.empty();
            }
        };
        OpenWorkspace opened = open(OPTIONS.withSource(source), "");

        assertThatThrownBy(() -> opened.resolve(Run.all()))
                .hasMessageContaining("data/modules/m.yaml")
                .cause()
                .isSameAs(refused);
    }

    @Test
    void exceptionOfAPredicatePropagatesWithItsNode() throws IOException {
        OpenWorkspace opened = open(OPTIONS, "");
        for (Run run : List.of(
                Run.all().where(node -> Integer.parseInt("x") > 0),
                Run.all().phases(List.of(PhaseRule.of("first", node -> Integer.parseInt("x") > 0))))) {
            assertThat(printed(catchThrowable(() -> opened.resolve(run))))
                    .startsWith("java.lang.NumberFormatException")
                    .contains("node web-01");
        }
    }

    @Test
    void moduleTestTakesAType() {
        ModuleTest good = moduleTest("none");
        assertThatThrownBy(good::check).hasMessageContaining("resource type");
        assertThat(good.withType(Buggy.class).check()).isOne();
        assertThat(good.withType(Buggy.class).apply(host)).isEmpty();
        ModuleTest bad = moduleTest("plan").withType(Buggy.class);
        assertThatThrownBy(bad::check).hasCauseInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> bad.apply(host)).hasCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void nodeAfterAFailureHasAnEntry() throws IOException {
        RunResult result = run(open(OPTIONS, item("plan", "x"))).apply(event -> {});

        assertThat(result.failures()).containsOnlyKeys("web-01", "web-02");
        assertThat(result.failures().get("web-02").code()).hasToString("not_reached");
    }

    @Test
    void stoppedNodesHaveEntries() throws IOException {
        OpenWorkspace opened = open(OPTIONS, "");
        SuilRun apply = run(opened);
        SuilRun exec = run(opened);
        SuilRun reviewed = run(opened);
        SavedPlan plan = reviewed.plan();
        reviewed.stop();

        for (RunResult result : List.of(
                apply.apply(event -> apply.stop()),
                exec.exec("true", null, event -> exec.stop()),
                reviewed.apply(plan))) {
            assertThat(result.failures().values())
                    .extracting(Failure::code)
                    .containsExactly(FailureCode.INTERRUPTED, FailureCode.INTERRUPTED);
        }
    }

    @Test
    void eventsArriveOnNamedThreads() throws IOException {
        Set<String> names = new HashSet<>();
        run(open(OPTIONS, "")).plan(event -> names.add(Thread.currentThread().getName()));

        assertThat(names).hasSizeGreaterThan(1).allMatch(name -> name.startsWith("suil-"));
    }

    @Test
    void layersFromMemoryCanBeApplied() {
        LayerSource layers = LayerSource.of(Map.of("data/roles/web.yaml", role(), "data/nodes/a.yaml", "role: web"));
        Path file = host.root().resolve("f");
        WorkspaceOptions options = OPTIONS.withModule(
                "m", new Code(all -> all.item("file", file.toString()).set("content", "x")));
        assertThatThrownBy(() -> run(Suil.openLayers(layers, options)).apply(event -> {}))
                .hasMessageContaining("withState");
        assertThat(run(Suil.openLayers(layers, options.withState(folder)))
                        .apply(event -> {})
                        .failures())
                .isEmpty();
        assertThat(file).hasContent("x");
    }

    private static void explained(Throwable thrown, String item) {
        assertThat(thrown)
                .isInstanceOf(SuilException.class)
                .hasMessageContainingAll("web-01", item, "ArithmeticException: bad", FRAME)
                .hasCauseInstanceOf(ArithmeticException.class);
    }

    private static void explained(Supplier<Map<String, Failure>> run, String item) {
        try {
            Failure failure = run.get().get("web-01");
            assertThat(failure.message()).contains(item, "ArithmeticException: bad", FRAME);
            assertThat(failure.code()).hasToString("own_code");
            assertThat(failure.cause()).containsInstanceOf(ArithmeticException.class);
        } catch (SuilException e) {
            explained(e, item);
        }
    }

    private static Throwable planned(OpenWorkspace opened) {
        return catchThrowable(() -> opened.plan(
                        "web-01",
                        script -> new ProcessBuilder("sh", "-c", script)
                                .start()
                                .getInputStream()
                                .readAllBytes())
                .orThrow());
    }

    private static String printed(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static SuilRun run(OpenWorkspace opened) {
        return SuilRun.of(opened, Run.all(), RunSettings.defaults());
    }

    private static String item(String method, String value) {
        return "{buggy: one, in: " + method + ", value: '" + value + "'}";
    }

    private static ModuleTest moduleTest(String method) {
        return ModuleTest.of(
                TestWorkspace.empty()
                        .module("m", "module.yaml", "resources: [" + item(method, "x") + "]")
                        .module("m", "tests/main.yaml", "new: {state: {outputs: {buggy: x}}, want: {changes: []}}"),
                "m");
    }

    private record Code(Consumer<Resources> body) implements Module<Object> {
        @Override
        public Class<Object> configuration() {
            return Object.class;
        }

        @Override
        public void declare(Object configuration, Resources resources) {
            body.accept(resources);
        }
    }

    private OpenWorkspace withCode(Consumer<Resources> body) throws IOException {
        return Suil.open(
                nodes().writeTo(Files.createTempDirectory(folder, "w")), OPTIONS.withModule("m", new Code(body)));
    }

    private OpenWorkspace open(WorkspaceOptions options, String items) throws IOException {
        TestWorkspace workspace = nodes().module("m", "module.yaml", "resources: [" + items + "]")
                .file("facts/web-01/suil.yaml", "{family: debian, release: '12'}");
        return Suil.open(workspace.writeTo(Files.createTempDirectory(folder, "w")), options);
    }

    private TestWorkspace nodes() {
        return TestWorkspace.empty()
                .role("web", role())
                .node("web-01", "role: web")
                .node("web-02", "role: web");
    }

    private String role() {
        StringBuilder role = new StringBuilder("modules: [m]\ndeployment:");
        host.deployment().forEach((key, value) -> role.append("\n  " + key + ": '" + value + "'"));
        return role.toString();
    }
}
