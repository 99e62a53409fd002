package dev.suil;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.data.Value;
import dev.suil.internal.template.Text;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program that only reads layered configuration. */
final class ConfigurationAloneTest {

    private static final String ROLE = "data/roles/prod.yaml";

    private final Map<String, String> layers = new HashMap<>(Map.of(ROLE, "{}", "data/nodes/a.yaml", "role: prod"));

    @TempDir
    Path folder;

    private OpenWorkspace open(String role) {
        layers.put(ROLE, role);
        return Suil.openLayers(LayerSource.of(layers));
    }

    private static Node node(OpenWorkspace opened) {
        return opened.resolve(Run.all()).nodes().get(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"app: {port: 1}", "{modules: [app], app: {port: 1}, other: 2}"})
    void dataWithoutCodeGetsNoWarning(String role) throws IOException {
        OpenWorkspace opened = open(role);
        assertThat(node(opened).get("app.port", int.class)).isOne();
        assertThat(opened.resolve(Run.all()).warnings()).isEmpty();
        assertThat(opened.check().problems()).isEmpty();
        assertThat(opened.check().warnings()).isEmpty();

        layers.put("data/common.yaml", "{}");
        for (Map.Entry<String, String> layer : layers.entrySet()) {
            Files.createDirectories(folder.resolve(layer.getKey()).getParent());
            Files.writeString(folder.resolve(layer.getKey()), layer.getValue());
        }
        assertThat(Suil.resolve(folder, Run.all()).warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/module/app.yaml", "data/portal/prod/app.yaml", "data/modules/ap.yaml"})
    void layerThatNothingReadsWarns(String path) {
        layers.put("data/modules/app.yaml", "app: {port: 1}");
        layers.put(path, "app: {port: 2}");
        OpenWorkspace opened = open("modules: [app]");

        assertThat(List.of(
                        opened.resolve(Run.node("a")).warnings(), opened.check().warnings()))
                .allSatisfy(warnings ->
                        assertThat(warnings).singleElement().asString().contains(path, "unused-file"));
    }

    @Test
    void resolvingAsksForNoVariable() {
        layers.put(ROLE, "app: {password: !ENV DB}");
        List<String> asked = new ArrayList<>();
        WorkspaceOptions options = WorkspaceOptions.defaults().withEnvironment(name -> String.valueOf(asked.add(name)));
        Secret secret = node(Suil.openLayers(LayerSource.of(layers), options)).get("app.password", Secret.class);

        assertThat(secret.publicForm()).isEqualTo("env:DB");

        assertThat(asked).isEmpty();
    }

    record Pool(int maxSize, double ratio, String baseURL) {}

    @Test
    void stringsOfOverridesBindToNumbersAndWordsToCamelCase() {
        OpenWorkspace opened = open("{pool: {max_size: 1, ratio: 1, base_url: x}, quoted: {n: '77'}}");
        Run run = Run.all().set("pool.max_size", "77").set("pool.ratio", "0.5").set("pool.base_url", "1.10");
        Node node = opened.resolve(run).nodes().get(0);

        assertThat(node.get("pool", Pool.class)).isEqualTo(new Pool(77, 0.5, "1.10"));
        assertThatThrownBy(() -> node.get("quoted.n", int.class)).hasMessageContaining("whole number");
        for (Run wrong :
                List.of(run.set("pool.maxSize", 2), run.set("pool.max_size", "7x"), run.set("pool.max_size", "0.5"))) {
            assertThatThrownBy(() -> opened.resolve(wrong).nodes().get(0).get("pool", Pool.class))
                    .hasMessageContaining("pool.max_size");
        }
    }

    @Test
    void suppliedSecretNeedsNoKey() {
        WorkspaceOptions options = WorkspaceOptions.defaults().withSecret("app.password", "hunter22");
        OpenWorkspace opened = Suil.openLayers(LayerSource.of(layers), options);

        assertThat(opened.reveal(node(opened).get("app.password", Secret.class)))
                .isEqualTo("hunter22");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{modules: [server], sevrer: {port: 1}}", "{modules: [app], app.a: 5}", "app.a: 5"})
    void misspeltOrDottedKeyStillWarns(String role) {
        assertThat(open(role).resolve(Run.all()).warnings())
                .extracting(Problem::code)
                .containsExactly(ProblemCode.WORKSPACE_UNUSED_KEY);
    }

    @Test
    void sourceSuppliesHierarchyAndEdition() {
        layers.put(
                "data/common.yaml", "{edition: 2, hierarchy: [base.yaml, 'roles/{role}.yaml', 'nodes/{node}.yaml']}");
        layers.put("data/base.yaml", "own: 7");
        OpenWorkspace opened = open("modules: [redis]");

        assertThat(node(opened).get("own", int.class)).isEqualTo(7);
        assertThat(node(opened).find("redis.settings", Map.class)).isPresent();
        assertThat(opened.check().warnings()).extracting(Problem::code).contains(ProblemCode.WORKSPACE_UNUSED_KEY);
    }

    @Test
    void refreshSeesANewCommonFile() {
        OpenWorkspace opened = Suil.openLayers(new LayerSource() {
            @Override
            public Set<String> names(String below) throws IOException {
                return LayerSource.of(layers).names(below);
            }

            @Override
            public Optional<Text> read(String path) throws IOException {
                return LayerSource.of(layers).read(path);
            }
        });
        assertThat(opened.refresh()).isSameAs(opened);

        layers.put("data/common.yaml", "modules: [app]");
        assertThat(node(opened.refresh()).moduleNames()).containsExactly("app");
    }

    @Test
    void pathThatNothingReadsIsRefused() {
        assertThatThrownBy(() -> LayerSource.of(Map.of("roles/web.yaml", ""))).hasMessageContaining("start with data/");
    }

    @Test
    void secretDecryptsInOneCall() {
        WorkspaceSecrets.Key key = WorkspaceSecrets.keygen();
        String encrypted = WorkspaceSecrets.of(folder)
                .withRecipients(List.of(key.recipient()))
                .encrypt("päss".getBytes(UTF_8));
        OpenWorkspace opened = open("app:\n  password: " + encrypted);
        Secret secret = node(opened).get("app.password", Secret.class);

        assertThat(opened.reveal(secret, key.identity())).isEqualTo("päss");
        assertThatThrownBy(() -> opened.reveal(secret)).hasMessageContainingAll(ROLE + ":2", "secret.no-key");
        assertThatThrownBy(() -> opened.reveal(secret, WorkspaceSecrets.keygen().identity()))
                .hasMessageContaining("secret.wrong-key");
        assertThatThrownBy(() -> node(opened).get("app.password", String.class))
                .hasMessageContainingAll(ROLE + ":2", "app.password", "reveal");
    }

    record Login(String user, String password) {}

    @ParameterizedTest
    @ValueSource(
            classes = {String.class, int.class, Long.class, boolean.class, Duration.class, URI.class, Locale.class})
    void unrevealedSecretBindsToNoPlainValue(Class<?> type) {
        Node node = node(open("app: {password: !ENV DB}"));

        assertThatExceptionOfType(SuilException.class)
                .isThrownBy(() -> node.get("app.password", type))
                .satisfies(
                        e -> assertThat(e.problems()).singleElement().asString().contains("app.password", "reveal"));
    }

    @Test
    void unrevealedSecretStaysASecretInAMap() {
        layers.put(ROLE, "app: {user: ann, password: !ENV DB}\nmore: {all: [{token: !ENV DB}, 7, null]}");
        OpenWorkspace opened = Suil.openLayers(
                LayerSource.of(layers), WorkspaceOptions.defaults().withEnvironment(name -> "pw"));
        Node node = node(opened);
        Secret secret = node.get("app.password", Secret.class);

        assertThat(node.get("app", Map.class)).isEqualTo(Map.of("user", "ann", "password", secret));
        assertThat(node.get("more.all.0", Object.class)).isEqualTo(Map.of("token", secret));
        assertThat(node.get("more", Object.class)).hasToString("{all=[{token=env:DB}, 7, null]}");
        assertThat(node.get("app", Value.class).toJava()).isEqualTo(Map.of("user", "ann", "password", "env:DB"));
        assertThatThrownBy(() -> node.get("app", Login.class)).hasMessageContainingAll("app.password", "reveal");
        assertThatThrownBy(() -> node.get("app", new TypeOf<Map<String, String>>() {}))
                .hasMessageContaining("reveal");
        assertThat(opened.reveal(node).get("app", Login.class)).isEqualTo(new Login("ann", "pw"));
        assertThat(opened.reveal(node).get("app", Map.class)).isEqualTo(Map.of("user", "ann", "password", "pw"));
    }

    @Test
    void nixPlanMakesThePhasesUnknown() {
        assertThat(open("app: {port: 1}").resolve(Run.all()).warnings()).isEmpty();
        layers.put("data/common.yaml", "nix_plan: plans.nix");
        OpenWorkspace opened = open("app: {port: 1}");

        assertThat(opened.resolve(Run.all()).warnings())
                .singleElement()
                .asString()
                .contains("data/common.yaml:1", "phase.unknown");
        assertThat(Suil.preview(opened, Run.all()).warnings()).asString().contains("phase.unknown");
        assertThat(opened.resolve(Run.all().phases(List.of(PhaseRule.rest("all"))))
                        .warnings())
                .isEmpty();
    }

    @Test
    void rootPathExplainsAllData() {
        layers.put("data/modules/app.yaml", "app: {port: 80}");
        OpenWorkspace opened = open("{modules: [app], app: {port: 81, peers: !LOOKUP {field: app.port}}, other: 1}");
        Explanation all = opened.explain(Run.all(), KeyPath.ROOT);

        assertThat(opened.explain(Run.all(), KeyPath.of("app", "port"))
                        .origins()
                        .get("a"))
                .map(Origin::file)
                .containsExactly("data/modules/app.yaml", ROLE);
        assertThat(all.origins().get("a")).map(Origin::file).contains("data/modules/app.yaml", ROLE);
        assertThat(all.toJava()).asString().contains("path=app.port", "path=other", "lookups=[{");
    }
}
