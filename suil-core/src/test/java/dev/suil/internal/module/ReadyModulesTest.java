package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Written;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.moduletest.ModuleTests;
import dev.suil.internal.moduletest.TestResult;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.text.TemporaryFiles;
import dev.suil.internal.workspace.ModuleHomes;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.NodeContext;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the examples and the tests of the modules that come with suil. */
class ReadyModulesTest {

    private static final Path MODULES = Path.of("src/main/resources/dev/suil/modules");

    /** Whether to write the list of files and the golden files. */
    @TempDir
    Path folder;

    static Stream<String> modules() throws IOException {
        try (Stream<Path> folders = Files.list(MODULES)) {
            return folders.map(module -> module.getFileName().toString()).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("modules")
    void exampleIsValidOnBothReleases(String module) throws IOException {
        String example = read(module, "example.yaml");
        Written data = YamlReader.readLayer(example.getBytes(StandardCharsets.UTF_8), module)
                .root();
        Written names = Objects.requireNonNull(Contents.entries(data)).get("modules");
        List<String> used = ((Sequence) Objects.requireNonNull(names))
                .items().stream().map(name -> ((Scalar) name).text()).toList();
        assertThat(used).contains(module);
        write("data/common.yaml", "lookups: workspace\n");
        write("data/roles/server.yaml", example);
        StringBuilder all = new StringBuilder("modules:\n");
        used.forEach(name -> all.append("  ").append(name).append(": {builtin: true}\n"));
        write("modules.yaml", all.toString());
        for (String release : List.of("12", "13")) {
            String node = "debian-" + release + ".example.com";
            write("data/nodes/" + node + ".yaml", "role: server\ndeployment: {ssh_host: 192.0.2.1}\n");
            write(
                    "facts/" + node + "/suil.yaml",
                    "family: debian\nrelease: \"" + release + "\"\ndistribution: debian\narch: x86_64\n");
        }
        OpenWorkspace workspace = Suil.open(folder, WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
        OpenWorkspace.Checked checked = workspace.check();
        assertThat(checked.problems()).isEmpty();
        assertThat(checked.warnings()).isEmpty();
        // suil searches only a workspace's own modules for misspelt names.
        Mapping configuration =
                workspace.resolve(Run.all()).nodes().get(0).config(module).orElseThrow();
        Files.delete(folder.resolve("modules.yaml"));
        Files.createSymbolicLink(folder.resolve("modules"), MODULES.toAbsolutePath());
        LoadedModule own = new ModuleLoader(WorkspaceFacade.layered(Suil.open(folder)))
                .loadAll(List.of(module))
                .get(module);
        assertThat(own.isReady()).isFalse();
        assertThat(own.check(configuration)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("modules")
    void modulePassesItsTests(String module) throws IOException {
        write("data/common.yaml", "");
        if (Expected.REWRITE) { // suil only writes to the workspace's own modules
            Files.createSymbolicLink(folder.resolve("modules"), MODULES.toAbsolutePath());
        } else {
            write("modules.yaml", "modules: {" + module + ": {builtin: true}}\n");
        }
        List<TestResult> results =
                ModuleTests.run(ModuleHomes.read(folder, folder.resolve("cache")), module, Expected.REWRITE);
        assertThat(results).isNotEmpty().allMatch(result -> result.failures().isEmpty());
    }

    @Test
    void indexListsEveryFile() throws IOException {
        Path index = MODULES.resolveSibling("ready-modules.txt");
        try (Stream<Path> files = Files.walk(MODULES)) {
            List<String> all = files.filter(file -> Files.isRegularFile(file)
                            && !TemporaryFiles.matches(file.getFileName().toString()))
                    .map(file -> MODULES.relativize(file).toString())
                    .sorted()
                    .toList();
            if (Expected.REWRITE) {
                Files.write(index, all);
            }
            assertThat(Files.readAllLines(index)).as(Expected.HINT).isEqualTo(all);
        }
    }

    @Test
    void declarationsAreSharedOnlyByNodesWithTheSameInput() throws IOException {
        write("modules.yaml", "modules: {logs: {builtin: true}, restic: {builtin: true}}\n");
        write("data/common.yaml", "");
        write("data/roles/r.yaml", "modules: [logs, restic]\nrestic: {repository: '/srv/{node}', password: x}\n");
        Map<String, String> own = Map.of("a", "", "b", "", "c", "logs: {size: 1G}", "d", "logs: {size: 1G}");
        for (Map.Entry<String, String> node : own.entrySet()) {
            write("data/nodes/" + node.getKey() + ".yaml", "role: r\n" + node.getValue() + "\n");
            write("facts/" + node.getKey() + "/suil.yaml", "family: debian\nrelease: '12'\n");
        }
        OpenWorkspace workspace = Suil.open(folder, WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
        Map<String, LoadedModule> loaded =
                new ModuleLoader(WorkspaceFacade.layered(workspace)).loadAll(List.of("logs", "restic"));
        List<Node> nodes = workspace.resolve(Run.all()).nodes();

        List<Declarations> logs = declared(loaded, "logs", nodes);
        List<Declarations> restic = declared(loaded, "restic", nodes);

        assertThat(logs.get(1)).isSameAs(logs.get(0));
        assertThat(logs.get(2).resources()).isNotEqualTo(logs.get(1).resources());
        assertThat(String.valueOf(logs.get(3).resources().get(0).place())).startsWith("data/nodes/d.yaml");
        assertThat(restic.get(1).resources()).isNotEqualTo(restic.get(0).resources());
    }

    private static List<Declarations> declared(Map<String, LoadedModule> loaded, String name, List<Node> nodes) {
        return nodes.stream()
                .map(node -> Objects.requireNonNull(loaded.get(name))
                        .declare(
                                node.config(name).orElseThrow(),
                                Secret::digest,
                                new NodeContext(node.name(), "r", node.os().orElseThrow(), Map.of()),
                                false))
                .toList();
    }

    private static String read(String module, String file) throws IOException {
        return Files.readString(MODULES.resolve(module).resolve(file));
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, text);
    }
}
