package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.suil.WorkspaceSecrets;
import dev.suil.testkit.TestWorkspace;
import dev.suil.testkit.ssh.EmbeddedNode;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenarioTest {

    private static final String JAR = "target/packagings-1.jar";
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
    void onTheModulePath() throws Exception {
        try (Stream<Path> jars = Files.list(Path.of("target/dependency"))) {
            // sshd-osgi replaces two jars that share packages. The other one is an empty jar of Jimfs.
            String path = Stream.concat(Stream.of(JAR, "target/modules"), jars.map(Path::toString))
                    .filter(jar -> !jar.matches(".*(sshd-core|sshd-common|listenablefuture).*"))
                    .collect(Collectors.joining(File.pathSeparator));
            run("-p", path, "--add-modules", "ALL-MODULE-PATH,ALL-DEFAULT", "-m", "packagings/" + MAIN);
        }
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

            String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
            List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1", "-Duser.home=/dev/null"));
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
