package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.demo.Folders;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles and runs the Java examples in the documentation, with the variables that the text before them describes. */
final class JavaInDocumentsTest {

    private static final Pattern FENCE = Pattern.compile("(?ms)^```java\n(.*?)^```$");

    /** Variables that an example can use, with their declarations. An example can also declare them itself. */
    private static final List<List<String>> KNOWN = List.of(
            List.of("run", "Run run = Run.role(\"web\");"),
            List.of("opened", "OpenWorkspace opened = Suil.open(workspace);"),
            List.of("directory", "Directory directory = Suil.resolve(workspace, Run.role(\"web\"));"),
            List.of(
                    "node",
                    "Node node = Suil.resolve(workspace, Run.role(\"web\")).node(\"web-01.example.com\").orElseThrow();"),
            List.of("os", "OsFacts os = new OsFacts(\"debian\", \"12\", \"debian\", \"bookworm\", null);"),
            List.of("client", "Client client = new Client();"));

    private static final String CLASS = """
            import dev.suil.*;
            import dev.suil.data.*;
            import dev.suil.diff.*;
            import dev.suil.plan.*;
            import dev.suil.ssh.*;
            import dev.suil.ssh.report.*;
            import dev.suil.testkit.*;
            import java.io.*;
            import java.net.URI;
            import java.time.*;
            import java.nio.file.Path;
            import java.util.*;
            import static java.nio.charset.StandardCharsets.UTF_8;

            public class Piece {
                record Site(String name, int port) {}

                record Nginx(int port, String user, List<Site> sites) {}

                /** A host database that returns the data of one host. */
                static class Client {
                    Set<String> hostNames(String pattern) {
                        return Set.of(pattern.formatted("web-02.example.com"));
                    }

                    Optional<String> json(String path) {
                        return path.startsWith("data/nodes/web-02") ? Optional.of("{\\"role\\": \\"web\\"}") : Optional.empty();
                    }
                }

                public static void main(Path workspace, Path cache) throws Exception {
            %s
            %s
                }
            }
            """;

    @TempDir
    Path scratch;

    static Stream<String> pieces() {
        return all().filter(piece -> !piece.startsWith("@Test"));
    }

    private static Stream<String> all() {
        return Stream.of("../README.md", "embedding.md", "reference/module-tests.md")
                .flatMap(page -> FENCE.matcher(Pages.text(Pages.DOCS.resolve(page)))
                        .results()
                        .map((MatchResult fence) -> fence.group(1)))
                // other tests compile whole classes: as modules, and as the programs in suil-testkit/src/it
                .filter(piece -> !piece.startsWith("import ") && !piece.startsWith("package "));
    }

    /** A class {@code Piece} around the statements of an example. */
    static String asClass(String piece) {
        StringBuilder known = new StringBuilder();
        for (List<String> one : KNOWN) {
            if (!Pattern.compile("\\b" + one.get(0) + " =").matcher(piece).find()) {
                known.append(one.get(1)).append('\n');
            }
        }
        return CLASS.formatted(known, piece.replaceAll("\\bPath\\.of\\(", "workspace.resolve("));
    }

    @ParameterizedTest
    @MethodSource("pieces")
    void javaSnippetCompilesAndRuns(String piece) throws Exception {
        Path source = Files.writeString(scratch.resolve("Piece.java"), asClass(piece));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, output, output, "-cp", System.getProperty("java.class.path"), source.toString());
        assertThat(compiled).as(output.toString(StandardCharsets.UTF_8)).isZero();
        if (piece.contains("SuilRun") || piece.contains("getenv") || piece.contains("GitDiff")) {
            return; // it needs hosts, secrets or a repository
        }
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {scratch.toUri().toURL()})) {
            loader.loadClass("Piece")
                    .getMethod("main", Path.class, Path.class)
                    .invoke(null, workspace(), scratch.resolve("cache"));
        }
    }

    /** Compiles a whole program of the manual. What it prints goes to its first argument. */
    private void compileProgram(String name) throws IOException {
        String program = FENCE.matcher(Pages.text(Pages.DOCS.resolve("embedding.md")))
                .results()
                .map(fence -> fence.group(1))
                .filter(piece -> piece.contains("class " + name))
                .findFirst()
                .orElseThrow();
        Path source = Files.writeString(
                scratch.resolve(name + ".java"), program.replace("System.out.print(", "arguments[0] = ("));
        assertThat(program.lines()).hasSizeLessThan(20);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", System.getProperty("java.class.path"), source.toString()))
                .isZero();
    }

    private String runProgram(String name, String... arguments) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {scratch.toUri().toURL()})) {
            loader.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) arguments);
        }
        return arguments[0];
    }

    @Test
    @Tag(Tier.VERIFY)
    void programAppliesOneTeamsPartOfAPlan() throws Exception {
        compileProgram("TeamPart");
        try (EmbeddedNode shop = EmbeddedNode.confined();
                EmbeddedNode blog = EmbeddedNode.confined()) {
            TestWorkspace site = TestWorkspace.empty()
                    .role("web", "modules: [m]")
                    .module("m", "module.yaml", "resources: [{file: '{{ root }}/motd', content: hello}]");
            for (Map.Entry<String, EmbeddedNode> team :
                    Map.of("shop", shop, "blog", blog).entrySet()) {
                site = site.node(
                        team.getKey() + "-01",
                        "role: web",
                        "labels: {team: " + team.getKey() + "}",
                        "m: {root: " + team.getValue().root() + "}",
                        "deployment: "
                                + new ObjectMapper()
                                        .writeValueAsString(team.getValue().deployment()));
            }
            Path root = site.writeTo(Files.createDirectory(scratch.resolve("site")));
            Path plan = scratch.resolve("plan.json");
            SuilCommand.in(root, scratch).line("suil apply --all --dry-run --out " + plan);

            assertThat(runProgram("TeamPart", root.toString(), plan.toString()))
                    .contains("shop-01")
                    .doesNotContain("blog-01");

            assertThat(shop.root().resolve("motd")).hasContent("hello");
            assertThat(blog.root().resolve("motd")).doesNotExist();
        }
    }

    @Test
    void programShowsWhatAnotherOsChanges() throws Exception {
        compileProgram("Trixie");
        Path example = scratch.resolve("example");
        Folders.copy(Pages.DOCS.resolve("example"), example);
        for (String node : List.of("web-01.example.com", "db-01.example.com")) {
            Files.writeString(
                    example.resolve("facts/" + node + "/suil.yaml"),
                    "{family: debian, release: '12', distribution: debian, codename: bookworm, arch: x86_64}");
        }
        assertThat(runProgram("Trixie", example.toString()))
                .contains("web-01.example.com", "debian 12 -> debian 13")
                .doesNotContain("db-01");
    }

    @Test
    void policyFindsWorldWritableFiles() throws Exception {
        String policy =
                all().filter(piece -> piece.startsWith("@Test")).findFirst().orElseThrow();
        Path source = Files.writeString(
                scratch.resolve("Policy.java"), """
                import dev.suil.*; import dev.suil.diff.*; import dev.suil.resource.Mode; import java.util.List;
                import org.junit.jupiter.api.Test; import static org.junit.jupiter.api.Assertions.assertTrue;
                public record Policy(java.nio.file.Path root) { public %s }
                """.formatted(policy.replace("Path.of(", "root.resolve(")));
        assertThat(policy.lines()).hasSizeLessThanOrEqualTo(15);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-cp", System.getProperty("java.class.path"), source.toString()))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {scratch.toUri().toURL()})) {
            Class<?> type = loader.loadClass("Policy");
            check(type, "{file: /a/f, mode: '0664'}, {directory: /b, mode: '1777'}");
            for (String item : List.of("{file: /a/f, mode: 666}", "{directory: /a, source: d, file_mode: o+w}")) {
                assertThatThrownBy(() -> check(type, item)).cause().hasMessageContaining("web: file /a/f has mode");
            }
            for (String item : List.of(
                    "{file: /a, content: x, mode: '0666', when: 'host.cpus > 1'}",
                    "{file: '/a/{{ item }}', content: x, mode: '0666', each: host.addresses}",
                    "{file: '/a/{{ item }}', content: x, mode: '0666', each: peers}",
                    "{file: '/etc/{{ host.hostname }}.conf', content: x, mode: '0666'}",
                    "{file: '{{ host.hostname }}', content: x, mode: '0666'}",
                    "{when: peers, mode: '0666', resources: [{file: /a, content: x}]}",
                    "{file: /a, content: x, mode: '066{{ host.cpus }}'}",
                    "{directory: /a, source: d, file_mode: '066{{ host.cpus }}'}",
                    "{directory: /a, recurse: yes, mode: o+w}")) {
                assertThatThrownBy(() -> check(type, item), item)
                        .cause()
                        .as(item)
                        .hasMessageContaining("has mode");
            }
            check(type, "{file: '/a/{{ item }}', content: x, mode: '0644', each: peers, when: 'host.cpus > 1'}");
            assertThatThrownBy(() -> check(type, "{file: /a, mode: '0666', when: os.family == 'redhat'}"))
                    .cause()
                    .hasMessageContaining("cannot see {m=it depends on the OS");
            assertThatThrownBy(() -> checkJava(type, "true")).cause().hasMessageContaining("has mode 0666");
            assertThatThrownBy(() -> checkJava(type, "r.node().host().get(\"cpus\") != null"))
                    .cause()
                    .hasMessageContaining("cannot see {m=");
            check(type, Path.of("../docs/example"));
        }
    }

    private void check(Class<?> policy, String items) throws Exception {
        Path root = TestWorkspace.empty()
                .role("web", "modules: [m]")
                .node("web", "role: web")
                .module("m", "module.yaml", "resources: [" + items + "]")
                .module("m", "files/d/f", "x")
                .data("m", "m: {peers: !LOOKUP {fact: host.addresses}}")
                .writeTo(Files.createTempDirectory(scratch, "w"));
        check(policy, root);
    }

    private void checkJava(Class<?> policy, String condition) throws Exception {
        check(
                policy,
                TestWorkspace.empty()
                        .role("web", "modules: [m]")
                        .node("web", "role: web")
                        .file("facts/web/suil.yaml", "{family: debian, release: '12', distribution: debian}")
                        .module("m", "M.java", """
    public class M implements dev.suil.module.Module<M.Config> {
        public record Config() {}
        public Class<Config> configuration() { return Config.class; }
        public void declare(Config config, dev.suil.module.Resources r) {
            if (%s) r.file("/a").content("x").mode("0666");
        }
    }
    """.formatted(condition))
                        .writeTo(Files.createTempDirectory(scratch, "w")));
    }

    private void check(Class<?> policy, Path root) throws Exception {
        policy.getMethod("noFileIsWorldWritable")
                .invoke(policy.getConstructor(Path.class).newInstance(root));
    }

    private Path workspace() throws IOException {
        return TestWorkspace.empty()
                .role("web", "modules: [nginx, hello]")
                .data("nginx", "nginx: {port: 8080, user: www, sites: [{name: blog, port: 80}]}")
                .data("hello", "hello: {name: world}")
                .module("hello", "module.yaml", "resources:", "  - file: /srv/hello", "    content: '{{ name }}'")
                .module(
                        "hello",
                        "tests/main.yaml",
                        "a new node:",
                        "  config: {name: world}",
                        "  want: {changes: [file /srv/hello]}")
                .node("web-01.example.com", "role: web")
                .writeTo(scratch.resolve("workspace"));
    }
}
