package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.WorkspaceSecrets;
import dev.suil.ssh.SuilRun;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioTest {

    private static final String JAR = "target/packagings-1.jar";
    private static final String OSGI = "target/modules";
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin/java").toString();
    private static final String MAIN = "com.example.Scenario";
    private static final List<String> PLACES = List.of("folder", "zip", "memory");

    @TempDir
    Path scratch;

    @Test
    void onAClassPath() throws Exception {
        run("-cp", JAR + File.pathSeparator + "target/dependency/*", MAIN);
    }

    @Test
    void inASpringBootJar() throws Exception {
        run("-jar", "target/packagings-1-boot.jar");
    }

    @Test
    void inAShadedJar() throws Exception {
        run("-cp", "target/packagings-1-shaded.jar", MAIN);
    }

    @Test
    void asAnAutomaticModule() throws Exception {
        run("-p", modulePath(JAR, OSGI), "--add-modules", "ALL-MODULE-PATH,ALL-DEFAULT", "-m", "packagings/" + MAIN);
    }

    @Test
    void asAModule() throws Exception {
        run("-p", modulePath(scenario(), OSGI), "-m", "example/" + MAIN);
    }

    @Test
    void asAModuleWithTheSshLibraryOnTheClassPath() throws Exception {
        run("-p", modulePath(scenario()), "-cp", path(jars(".*sshd-.*")), "-m", "example/" + MAIN);
    }

    @Test
    void moduleThatRequiresOnlyCoreBindsItsRecordAndChecks() throws Exception {
        Path workspace = TestWorkspace.empty()
                .file("modules.yaml", "modules: {sshd: {builtin: true}, firewall: {builtin: true}}")
                .role("web", "modules: [sshd, firewall]")
                .node("web-01", "role: web")
                .writeTo(scratch.resolve("workspace"));
        assertEquals("", compile("requires dev.suil.core; opens com.example to dev.suil.core;", main("""
                record Open(java.util.List<Integer> ports) {}
                var opened = dev.suil.Suil.open(java.nio.file.Path.of(arguments[0]));
                var node = opened.resolve(dev.suil.Run.all()).nodes().get(0);
                System.out.print(node.get("firewall.open.ssh", Open.class) + " " + opened.check().problems());""")));

        assertEquals(
                "Open[ports=[22]] []",
                java("-p", modulePath(classes()), "-m", "example/com.example.Main", workspace.toString()));
    }

    @Test
    void testkitWorksOnBothPaths() throws Exception {
        String testkit = Path.of(EmbeddedNode.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
        assertEquals("", compile("requires dev.suil.ssh;", main("""
                Object builder = Class.forName("dev.suil.testkit.ssh.EmbeddedNode").getMethod("builder").invoke(null);
                ((AutoCloseable) builder.getClass().getMethod("start").invoke(builder)).close();
                System.out.print("started");""")));
        String classPath = path(Stream.concat(jars(".*sshd-.*"), Stream.of(testkit)));

        assertEquals("started", java("-p", modulePath(classes()), "-cp", classPath, "-m", "example/com.example.Main"));
        assertEquals("started", java("-p", modulePath(classes(), testkit, OSGI), "-m", "example/com.example.Main"));
    }

    @Test
    void internalPackagesAreNotExported() throws Exception {
        String errors = compile("requires dev.suil.core;", main("dev.suil.internal.yaml.YamlReader reader;"));

        assertTrue(errors.contains("not.exported"), errors);
    }

    @Test
    void sourcesAndJavadocAreInstalled() throws Exception {
        for (Class<?> type : List.of(WorkspaceSecrets.class, SuilRun.class, TestWorkspace.class)) {
            String jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
            for (var kind : Map.of("-sources.jar", ".java", "-javadoc.jar", ".html").entrySet()) {
                try (FileSystem zip = FileSystems.newFileSystem(Path.of(jar.replaceFirst(".jar$", kind.getKey())))) {
                    assertTrue(Files.exists(zip.getPath(type.getName().replace('.', '/') + kind.getValue())));
                }
            }
        }
    }

    private String scenario() throws IOException {
        String sources = "src/main/java/com/example/";
        String module = "requires dev.suil.ssh; requires com.google.common; requires com.google.common.jimfs;"
                + " opens com.example to dev.suil.core;";
        assertEquals("", compile(module, sources + "Scenario.java", sources + "Mark.java"));
        Path types = Path.of("META-INF/services/dev.suil.resource.ResourceType");
        Files.createDirectories(Path.of(classes()).resolve(types).getParent());
        Files.copy(Path.of("src/main/resources").resolve(types), Path.of(classes()).resolve(types));
        return classes();
    }

    private String main(String code) throws IOException {
        String start = "package com.example; class Main { public static void main(String[] arguments) throws Exception {";
        return Files.writeString(scratch.resolve("Main.java"), start + code + "}}").toString();
    }

    /** Compiles the module {@code example}, and returns the errors. */
    private String compile(String directives, String... sources) throws IOException {
        Path descriptor = Files.writeString(scratch.resolve("module-info.java"), "module example {" + directives + "}");
        Stream<String> options =
                Stream.of("-XDrawDiagnostics", "-cp", "", "-p", modulePath(), "-d", classes(), descriptor.toString());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, Stream.concat(options, Stream.of(sources)).toArray(String[]::new));
        return errors.toString(StandardCharsets.UTF_8);
    }

    private String classes() {
        return scratch.resolve("classes").toString();
    }

    /** The two jars of SSHD share packages, and listenablefuture is an empty jar of Jimfs. */
    private static String modulePath(String... more) throws IOException {
        return path(Stream.concat(Stream.of(more), jars("(?!.*(sshd-|listenablefuture)).*")));
    }

    private static Stream<String> jars(String pattern) throws IOException {
        return walk(Path.of("target/dependency")).stream().skip(1).map(Path::toString).filter(jar -> jar.matches(pattern));
    }

    private static String path(Stream<String> entries) {
        return entries.collect(Collectors.joining(File.pathSeparator));
    }

    private static String java(String... arguments) throws IOException {
        ProcessBuilder program = new ProcessBuilder(JAVA, "-XX:TieredStopAtLevel=1").redirectErrorStream(true);
        program.command().addAll(List.of(arguments));
        program.environment().keySet().retainAll(List.of("PATH"));
        return new String(program.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private void run(String... start) throws Exception {
        try (EmbeddedNode host =
                EmbeddedNode.builder().confined().allowType("mark").start()) {
            WorkspaceSecrets.Key age = WorkspaceSecrets.keygen();
            TestWorkspace workspace = workspace(host, age);
            Path folder = workspace.writeTo(scratch.resolve("workspace"));
            try (FileSystem zip = FileSystems.newFileSystem(scratch.resolve("workspace.zip"), Map.of("create", true))) {
                workspace.writeTo(zip.getPath("/"));
            }
            List<Path> files = walk(folder);
            files.forEach(file -> file.toFile().setWritable(false));

            List<String> command = new ArrayList<>(List.of(JAVA, "-XX:TieredStopAtLevel=1", "-Duser.home=/dev/null"));
            command.addAll(List.of(start));
            command.addAll(
                    List.of(folder.toString(), scratch.toString(), host.root().toString()));
            ProcessBuilder program = new ProcessBuilder(command).redirectErrorStream(true);
            program.environment().keySet().retainAll(List.of("PATH"));
            program.environment().put("AGE_KEY", age.identity());
            program.environment().put("SSH_KEY", Files.readString(host.key()));
            program.environment().put("KNOWN_HOSTS", Files.readString(host.knownHosts()));
            String output = new String(program.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            files.forEach(file -> file.toFile().setWritable(true));

            assertEquals(
                    PLACES.stream()
                            .map(place -> place + ": builtin:nginx/data/main.yaml [] 4 true {web-01=CHANGED}{}\n")
                            .collect(Collectors.joining()),
                    output);
            for (String place : PLACES) {
                assertEquals("from a vault, encrypted\n", Files.readString(host.root().resolve(place + "/secrets")));
                assertEquals("hello", Files.readString(host.root().resolve(place + "/greeting")));
                assertTrue(Files.exists(host.root().resolve(place + "/mark")));
            }
            assertEquals(files, walk(folder));
        }
    }

    private static List<Path> walk(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted().toList();
        }
    }

    private TestWorkspace workspace(EmbeddedNode host, WorkspaceSecrets.Key age) throws IOException {
        String encrypted = WorkspaceSecrets.of(scratch)
                .withRecipients(List.of(age.recipient()))
                .encrypt("encrypted".getBytes(StandardCharsets.UTF_8));
        return TestWorkspace.empty()
                .file(
                        "modules.yaml",
                        "modules: {users: {builtin: true}, nginx: {builtin: true}, site: {}, greeter: {}}")
                .role("web", "modules: [users, site, greeter]", "greeter: {to: /srv}", "site:", "  to: /srv")
                .data("site", "site:", "  password: " + encrypted)
                .role("proxy", "modules: [nginx]")
                .node("proxy-01", "role: proxy")
                .knownOs("proxy-01", "debian", "12")
                .node(
                        "web-01",
                        "role: web",
                        "deployment: {ssh_host: 127.0.0.1, ssh_user: suil, sudo: no, ssh_port: " + host.port() + "}")
                .module("site", "templates/secrets", "{{ token }}, {{ password }}")
                .module(
                        "site",
                        "module.yaml",
                        "resources:",
                        "  - directory: '{{ to }}'",
                        "  - {file: '{{ to }}/secrets', template: secrets}",
                        "  - mark: '{{ to }}/mark'")
                .module("greeter", "Greeter.java", """
                        import dev.suil.module.Resources;

                        public class Greeter implements dev.suil.module.Module<Greeter.Settings> {
                            public record Settings(String to) {}

                            public Class<Settings> configuration() {
                                return Settings.class;
                            }

                            public void declare(Settings settings, Resources resources) {
                                resources.file(settings.to() + "/greeting").content("hello");
                            }
                        }""");
    }
}
