package dev.suil.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.suil.LayerSource;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSecrets;
import dev.suil.module.Module;
import dev.suil.module.Resources;
import dev.suil.ssh.EvaluatedExports;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each call gives the same result for a folder, a ZIP file, Jimfs and layers in memory, or a {@link SuilException} that
 * says why it cannot. The four are open side by side, and each has its own host.
 */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class ApiContractTest {

    private enum Kind {
        FOLDER,
        ZIP,
        JIMFS,
        LAYERS
    }

    /** The calls that layers may refuse, because they work on the files of a workspace. */
    private static final String NEED_FILES =
            "(GitModules|WorkspaceSecrets|InventoryImport|HostImport|init|RenderedTemplate).*";

    /** The calls that layers may refuse without {@code withState}. */
    private static final String NEED_STATE =
            "facts|apply.*|exec|read|history|handlers|dropHandlers|forget|plan|PastRuns";

    private static final WorkspaceSecrets.Key KEY = WorkspaceSecrets.keygen();

    public static final class Site implements Module<Site.Data> {
        public record Data(String root, String text, String token, String password) {}

        @Override
        public Class<Data> configuration() {
            return Data.class;
        }

        @Override
        public void declare(Data data, Resources resources) {
            resources.file(data.root() + "/page").content(data.text() + "\n");
            resources
                    .file(data.root() + "/private")
                    .content(data.token() + data.password())
                    .mode("0600");
        }
    }

    private record Tenant(OpenWorkspace opened, EmbeddedNode host, Path scratch) {
        /** The result as text, without what must differ between two hosts. */
        String result(ApiCalls.Call call) {
            String text;
            try {
                text = String.valueOf(call.on(opened));
            } catch (SuilException e) {
                text = "refused: " + e.getMessage();
            } catch (Exception | Error e) {
                text = "CRASHED: " + e + " at "
                        + Stream.of(e.getStackTrace())
                                .filter(line -> line.getClassName().startsWith("dev.suil"))
                                .limit(3)
                                .toList();
            }
            for (String own : host.deployment().values()) {
                text = own.contains("/") ? text.replace(own, "FILE") : text;
            }
            return text.replace(scratch.toString(), "SCRATCH")
                    .replace("of " + scratch.getFileName(), "OWN")
                    .replace(String.valueOf(host.port()), "PORT");
        }
    }

    private final List<Closeable> open = new ArrayList<>();
    private final Map<Kind, FileSystem> systems = new EnumMap<>(Kind.class);

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws IOException {
        for (Closeable one : open) {
            one.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everyKindOfWorkspaceGivesTheSameResults(boolean moduleOfTheProgram) throws IOException {
        String secret = WorkspaceSecrets.of(folder)
                .withRecipients(List.of(KEY.recipient()))
                .encrypt("Sesame".getBytes(StandardCharsets.UTF_8));
        Map<Kind, Tenant> tenants = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            if (moduleOfTheProgram || kind != Kind.LAYERS) {
                tenants.put(kind, tenant(kind, moduleOfTheProgram, secret));
            }
        }
        Map<String, ApiCalls.Call> calls = new ApiCalls(KEY, folder).all();
        SoftAssertions softly = new SoftAssertions();

        calls.forEach((name, call) -> {
            String wanted = tenants.get(Kind.FOLDER).result(call);
            softly.assertThat(wanted).as(name).doesNotStartWith("CRASHED");
            if (!name.equals("GitDiff") && !(moduleOfTheProgram && name.equals("RenderedTemplate"))) {
                softly.assertThat(wanted).as(name).doesNotStartWith("refused");
            }
            tenants.forEach((kind, tenant) -> {
                String result = kind == Kind.FOLDER ? wanted : tenant.result(call);
                if (name.equals("GitDiff")
                        || kind == Kind.LAYERS && name.matches(NEED_FILES) && !result.equals(wanted)) {
                    softly.assertThat(result)
                            .as(name + " on " + kind)
                            .matches("(?s)refused: .*(folder|Git|template).*")
                            .doesNotContain("suil-layers");
                } else {
                    softly.assertThat(result).as(name + " on " + kind).isEqualTo(wanted);
                }
            });
        });
        tenants.forEach((kind, tenant) ->
                softly.assertThat(tenant.host().root().resolve("private")).hasContent("of " + kind + "Sesame"));
        softly.assertAll();
    }

    @Test
    void closedWorkspacesDoNotAffectAnother() throws IOException {
        ApiCalls.Call plan = new ApiCalls(KEY, folder).all().get("plan");
        Tenant survivor = tenant(Kind.FOLDER, true, "x");
        String wanted = survivor.result(plan);

        for (Kind kind : List.of(Kind.ZIP, Kind.JIMFS)) {
            assertThat(tenant(kind, true, "x").result(plan)).isEqualTo(wanted);
            systems.get(kind).close();
            assertThat(survivor.result(plan)).isEqualTo(wanted).contains("/page");
        }
    }

    @Test
    void layersWithoutStateSayWhatTheyNeed() throws IOException {
        Tenant with = tenant(Kind.LAYERS, true, "x");
        Tenant without = new Tenant(
                Suil.openLayers(
                        LayerSource.of(layers(with.host(), "x")),
                        options(Kind.LAYERS).withModule("site", new Site())),
                with.host(),
                with.scratch());
        SoftAssertions softly = new SoftAssertions();

        new ApiCalls(KEY, folder).all().forEach((name, call) -> {
            if (name.matches(NEED_STATE)) {
                softly.assertThat(without.result(call))
                        .as(name)
                        .matches(
                                name.equals("plan")
                                        ? "(?s).*/page.*"
                                        : "(?s)(?!refused|CRASHED).*|refused: .*withState.*");
            }
        });
        softly.assertAll();
        assertThat(with.host().root().resolve("page")).doesNotExist();
    }

    @Test
    void nixAndKeyFilesSayThatTheyNeedAFolder() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (Kind kind : List.of(Kind.ZIP, Kind.JIMFS, Kind.LAYERS)) {
            Tenant tenant = tenant(kind, true, "x");
            softly.assertThat(tenant.result(opened -> SuilRun.of(
                                    opened, Run.all().set("deployment.ssh_key", "keys/id"), RunSettings.defaults())
                            .plan()
                            .failures()))
                    .as("%s", kind)
                    .doesNotStartWith("CRASHED")
                    .contains("keys/id")
                    .doesNotContain("suil-layers", "bug");
            String common = "exports: {all: {nix: exports/all.nix}}\n";
            ApiCalls.Call export = opened -> {
                if (kind == Kind.LAYERS) {
                    return EvaluatedExports.of(Suil.openLayers(LayerSource.of(Map.of("data/common.yaml", common))))
                            .value();
                }
                Files.writeString(opened.root().resolve("data/common.yaml"), common);
                Files.writeString(
                        Files.createDirectory(opened.root().resolve("exports")).resolve("all.nix"), "data: 1");
                return EvaluatedExports.of(opened.refresh()).value();
            };
            softly.assertThat(tenant.result(export))
                    .as("%s", kind)
                    .startsWith("refused")
                    .containsAnyOf("folder", "all.nix", "install Nix");
        }
        softly.assertAll();
    }

    @Test
    void eachMethodOfAWorkspaceAndOfARunIsCalled() {
        Set<String> others = Set.of("root", "state", "with", "of", "stop", "stopNow");

        assertThat(new ApiCalls(KEY, folder).all().keySet())
                .containsAll(Stream.of(OpenWorkspace.class, SuilRun.class)
                        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(method -> Modifier.isPublic(method.getModifiers()))
                        .map(Method::getName)
                        .filter(name -> !others.contains(name))
                        .toList());
    }

    private static Map<String, String> layers(EmbeddedNode host, String secret) throws IOException {
        return Map.of(
                "data/common.yaml",
                "deployment: {workspace: shop}\nexports: {names: '[.nodes[].name]'}\n",
                "data/modules/site.yaml",
                "site:\n  text: low\n  token: !ENV TOKEN\n  password: " + secret + "\n",
                "data/roles/web.yaml",
                "{modules: [site], site: {text: hello}}\n",
                "data/nodes/" + ApiCalls.NODE + ".yaml",
                "role: web\nsite:\n  root: %s\ndeployment:\n%s".formatted(host.root(), deployment(host)));
    }

    private static String deployment(EmbeddedNode host) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, String> setting : new TreeMap<>(host.deployment()).entrySet()) {
            lines.append(
                    "  " + setting.getKey() + ": " + new ObjectMapper().writeValueAsString(setting.getValue()) + "\n");
        }
        return lines.toString();
    }

    private WorkspaceOptions options(Kind kind) {
        return WorkspaceOptions.defaults().withCache(folder.resolve("cache")).withEnvironment(name -> "of " + kind);
    }

    /** With a module of the program, the state has its own folder. Otherwise both are in the workspace. */
    private Tenant tenant(Kind kind, boolean moduleOfTheProgram, String secret) throws IOException {
        Path scratch = Files.createDirectory(folder.resolve(kind.name()));
        EmbeddedNode host = EmbeddedNode.builder()
                .root(Files.createDirectory(scratch.resolve("host")))
                .start();
        open.add(host::close);
        Map<String, String> files = new HashMap<>(layers(host, secret));
        WorkspaceOptions options = options(kind);
        if (moduleOfTheProgram) {
            options = options.withState(scratch.resolve("state")).withModule("site", new Site());
        } else {
            files.put("data/roles/web.yaml", "{modules: [site, hello], site: {text: hello}}\n");
            files.put("modules/hello/Hello.java", """
                    public class Hello implements dev.suil.module.Module<Hello.Data> {
                        public record Data() {}
                        public Class<Data> configuration() { return Data.class; }
                        public void declare(Data data, dev.suil.module.Resources resources) {}
                    }
                    """);
            files.put("modules/site/templates/page", "{{ text }}\n");
            files.put("modules/site/files/tree/inner/a", "a\n");
            files.put("modules/site/schema.yaml", "{type: object, properties: {text: {type: string}}}\n");
            files.put("modules/site/module.yaml", """
                    resources:
                      - {file: "{{ root }}/page", template: page}
                      - {file: "{{ root }}/private", content: "{{ token }}{{ password }}", mode: "0600"}
                      - {directory: "{{ root }}/copied", source: tree}
                      - {directory: "{{ root }}/synced", source: tree, sync: yes}
                    """);
        }
        if (kind == Kind.LAYERS) {
            return new Tenant(Suil.openLayers(LayerSource.of(files), options), host, scratch);
        }
        Path root = scratch.resolve("workspace");
        if (kind != Kind.FOLDER) {
            FileSystem system = kind == Kind.ZIP
                    ? FileSystems.newFileSystem(scratch.resolve("workspace.zip"), Map.of("create", "true"))
                    : Jimfs.newFileSystem(Configuration.unix());
            open.add(system);
            systems.put(kind, system);
            root = system.getPath(kind == Kind.ZIP ? "/" : "/workspace");
        }
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
        return new Tenant(Suil.open(root, options), host, scratch);
    }
}
