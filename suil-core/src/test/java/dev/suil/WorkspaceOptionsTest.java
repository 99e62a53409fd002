package dev.suil;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.suil.data.Secret;
import dev.suil.internal.template.Text;
import dev.suil.module.Resources;
import dev.suil.resource.ModuleFiles;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkspaceOptionsTest {

    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "default");

    @TempDir
    Path root;

    @BeforeEach
    void layOut() throws IOException {
        write("data/common.yaml", "");
        write("data/roles/web.yaml", "modules: [m]");
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text + "\n");
    }

    private OpenWorkspace open(UnaryOperator<WorkspaceOptions> options) {
        return Suil.open(root, options.apply(WorkspaceOptions.defaults().withCache(root.resolve("cache"))));
    }

    private Node node(String data) throws IOException {
        write("data/nodes/a.yaml", "role: web\nm: " + data);
        return open(options -> options).resolve(Run.all()).nodes().get(0);
    }

    private static LayerSource source(int nodes, Function<String, String> texts) {
        return new LayerSource() {
            @Override
            public Set<String> names(String folder) {
                return IntStream.range(0, folder.equals("data/nodes") ? nodes : 0)
                        .mapToObj(i -> "n" + i + ".yaml")
                        .collect(Collectors.toSet());
            }

            @Override
            public Optional<Text> read(String path) {
                return Optional.ofNullable(texts.apply(path))
                        .map(text -> new Text("db:" + path, text.getBytes(StandardCharsets.UTF_8)));
            }
        };
    }

    private static LayerSource tenants() {
        return source(
                200, path -> path.startsWith("data/nodes/") ? "{role: web, m: {tenant: " + TENANT.get() + "}}" : null);
    }

    @Test
    void aSourceIsCalledOnTheCallersThread() {
        TENANT.set("ours");
        try {
            assertThat(open(options -> options.withSource(tenants()))
                            .resolve(Run.all())
                            .nodes())
                    .hasSize(200)
                    .allMatch(node -> node.get("m.tenant", String.class).equals("ours"));
        } finally {
            TENANT.remove();
        }
    }

    @Test
    void anExecutorThatRunsNothingBlocksNothing() {
        List<Runnable> queued = new ArrayList<>();
        assertThat(open(options -> options.withSource(tenants()).withExecutor(queued::add))
                        .resolve(Run.all())
                        .nodes())
                .hasSize(200);
        assertThat(queued).isNotEmpty();
    }

    @Test
    void whatASourceCannotProvideIsReported() throws IOException {
        write("facts/n0/suil.yaml", "{family: debian, release: '12'}");
        Map<String, String> rows = Map.of(
                "data/nodes/n0.yaml", "role: web",
                "facts/n0/suil.yaml", "{family: debian, release: '13'}",
                "modules/m/module.yaml", "resources: []");
        OpenWorkspace.Checked checked =
                open(options -> options.withSource(source(1, rows::get))).check();

        assertThat(checked.problems())
                .singleElement()
                .asString()
                .startsWith("modules/m/module.yaml: a layer source has this file");
        assertThat(checked.warnings())
                .anyMatch(warning -> warning.message().startsWith("the OS debian 13 from this source is not used"));
    }

    public record Banner(String text) implements ResourceType {
        @Override
        public List<Resource> resources(NodeContext node, ModuleFiles files) {
            return List.of();
        }
    }

    @Test
    void aTypeNeedsNoServiceFile() throws IOException {
        write("modules/m/module.yaml", "resources: [{banner: hello}]");
        assertThat(open(options -> options).check().problems()).isNotEmpty();
        assertThat(open(options -> options.withType(Banner.class)).check().problems())
                .isEmpty();
    }

    @Test
    void aModuleOfTheProgramNeedsNoFolder() throws IOException {
        write("data/nodes/a.yaml", "role: web\nm: {port: 1}");
        write("facts/a/suil.yaml", "{family: debian, release: '12'}");
        List<Site> declared = new ArrayList<>();
        OpenWorkspace.Checked checked = open(options -> options.withModule("m", new dev.suil.module.Module<Site>() {
                    @Override
                    public Class<Site> configuration() {
                        return Site.class;
                    }

                    @Override
                    public void declare(Site site, Resources resources) {
                        declared.add(site);
                    }
                }))
                .check();

        assertThat(checked.problems()).isEmpty();
        assertThat(declared).contains(new Site(1));
    }

    @Test
    void aLoaderWithoutSuilIsRefused() {
        assertThatThrownBy(() -> WorkspaceOptions.defaults().withClassLoader(ClassLoader.getPlatformClassLoader()))
                .hasMessageContaining("does not see");
    }

    @Test
    void theDigestOfASuppliedSecretFollowsItsVersionAndNotItsValue() throws IOException {
        write("data/nodes/a.yaml", "role: web");
        Function<UnaryOperator<WorkspaceOptions>, String> digest = options -> open(options)
                .resolve(Run.all())
                .nodes()
                .get(0)
                .get("m.pw", Secret.class)
                .digest();

        assertThat(digest.apply(options -> options.withSecret("m.pw", "one", "7")))
                .startsWith("sha256:")
                .isEqualTo(digest.apply(options -> options.withSecret("m.pw", "two", "7")))
                .isNotEqualTo(digest.apply(options -> options.withSecret("m.pw", "one", "8")));
        assertThat(digest.apply(options -> options.withSecret("m.pw", "one")))
                .isNotEqualTo(digest.apply(options -> options.withSecret("m.pw", "one")));
        assertThatThrownBy(() -> WorkspaceOptions.defaults().withSecret("hunter2", "m.pw"))
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void factsComeFromTheStateFolderFirst(@TempDir Path state) throws IOException {
        for (String node : List.of("a", "b")) {
            write("data/nodes/" + node + ".yaml", "role: web");
            write("facts/" + node + "/suil.yaml", "{family: debian, release: '12'}");
        }
        Files.writeString(
                Files.createDirectories(state.resolve("facts/a")).resolve("suil.yaml"),
                "{family: debian, release: '13'}");

        assertThat(open(options -> options.withState(state)).resolve(Run.all()).nodes())
                .extracting(node -> node.osValues().get("release"))
                .containsExactly("13", "12");
    }

    @Test
    void readyModulesNeedNoCacheAndAProxyWorks() throws IOException {
        write("modules.yaml", "modules: {users: {builtin: true}}");
        write("data/roles/web.yaml", "modules: [users]\nusers: {accounts: {ann: {sudo: no, absent: yes}}}");
        write("data/nodes/a.yaml", "role: web");
        OpenWorkspace own = open(options -> options);
        OpenWorkspace proxy = (OpenWorkspace) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OpenWorkspace.class},
                (self, method, arguments) -> method.invoke(own, arguments));
        Directory directory = proxy.resolve(Run.all());

        assertThat(proxy.typed(directory)
                        .nodes()
                        .get(0)
                        .get("users.accounts.ann", Map.class)
                        .get("sudo"))
                .isEqualTo(false);

        assertThat(root.resolve("cache")).doesNotExist();
        assertThatThrownBy(() -> Suil.preview(proxy, Run.all())).hasMessageContaining("refresh()");
        assertThat(Suil.preview(proxy.refresh(), Run.all()).problems()).isEmpty();
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Some(Duration pause) {}

    public record Site(int port) {}

    public record Pair<T>(T first, List<T> rest) {}

    public record Holder(Pair<Site> sites) {}

    @ParameterizedTest
    @CsvSource({"30s, PT30S", "1h30m, PT1H30M", "500ms, PT0.5S", "90, PT1M30S", "1.5, PT1.5S", "2d, PT48H", "PT5M, PT5M"
    })
    void aRecordTakesSomeKeysAndDurations(String text, Duration wanted) throws IOException {
        assertThat(node("{pause: " + text + ", other: 1}").config("m", Some.class))
                .isEqualTo(new Some(wanted));
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "5x", "-1", "5s later", "999999999999w"})
    void anythingElseIsNoDuration(String text) throws IOException {
        Node node = node("{pause: " + text + "}");
        assertThatThrownBy(() -> node.config("m", Some.class))
                .hasMessageContaining("data/nodes/a.yaml:2")
                .hasMessageContaining("30s");
    }

    @Test
    void genericRecordsGetTheirArguments() throws IOException {
        Node node = node("{sites: {first: {port: 1}, rest: [{port: 2}]}}");
        Pair<Site> wanted = new Pair<>(new Site(1), List.of(new Site(2)));

        assertThat(node.config("m", Holder.class).sites()).isEqualTo(wanted);
        assertThat(node.get("m.sites", new TypeOf<Pair<Site>>() {})).isEqualTo(wanted);
    }
}
