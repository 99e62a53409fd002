package com.example;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.data.Value;
import dev.suil.plan.NodePlan;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SshCredentials;
import dev.suil.ssh.SuilRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves, checks, plans and applies one workspace from a read-only folder, from a ZIP file and from memory. */
public final class Scenario {

    private Scenario() {}

    /** Arguments: the workspace, a folder to write to, and the folder of the host. The keys are in the environment. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        Path scratch = Path.of(arguments[1]);
        Path host = Path.of(arguments[2]);
        run("folder", folder, scratch.resolve("folder"), host);
        try (FileSystem zip = FileSystems.newFileSystem(scratch.resolve("workspace.zip"))) {
            run("zip", zip.getPath("/"), scratch.resolve("zip"), host);
        }
        try (FileSystem memory = Jimfs.newFileSystem(Configuration.unix());
                Stream<Path> files = Files.walk(folder)) {
            Path copy = memory.getPath("/workspace");
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(folder.relativize(file).toString()));
            }
            run("memory", copy, copy, host);
        }
    }

    private static void run(String name, Path workspace, Path state, Path host) throws IOException {
        WorkspaceOptions options = WorkspaceOptions.defaults().withState(state).withSecret("site.token", "from a vault");
        OpenWorkspace opened = Suil.open(workspace, options);
        Run run = Run.role("web").set("site.to=" + host.resolve(name)).set("greeter.to=" + host.resolve(name));
        List<String> ageKeys = List.of(System.getenv("AGE_KEY"));
        SshCredentials ssh =
                SshCredentials.none().withKey(System.getenv("SSH_KEY")).withKnownHosts(System.getenv("KNOWN_HOSTS"));

        Value ready = opened.resolve(Run.role("proxy")).nodes().get(0).get("nginx.ports.http", Value.class);
        OpenWorkspace.Checked checked = opened.check();
        NodePlan plan = opened.plan(run, "web-01", script -> shell(script, host), ageKeys);
        // The ready module is planned, but would change this machine.
        RunSettings settings =
                RunSettings.defaults().withAgeKeys(ageKeys).withSsh(ssh).withModules(Set.of("site", "greeter"));
        RunResult result = SuilRun.of(opened, run, settings).apply(event -> {});
        System.out.printf(
                "%s: %s %s %s %s %s%s%n",
                name,
                ready.origin().file(),
                checked.problems(),
                plan.resources().stream()
                        .filter(resource -> resource.id().name().startsWith(host.toString()))
                        .count(),
                plan.modules().stream().anyMatch(module -> module.module().equals("users")),
                result.nodes(),
                result.failures());
    }

    private static byte[] shell(String script, Path host) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh");
        builder.environment()
                .put("SUIL_NODE_STATE", host.resolve("var/lib/suil").toString());
        Process shell = builder.start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(script.getBytes(StandardCharsets.UTF_8));
        }
        return shell.getInputStream().readAllBytes();
    }
}
