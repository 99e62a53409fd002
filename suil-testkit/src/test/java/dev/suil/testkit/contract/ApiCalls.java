package dev.suil.testkit.contract;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.ImportedInventory;
import dev.suil.InventoryImport;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceJson;
import dev.suil.WorkspaceSchema;
import dev.suil.WorkspaceSecrets;
import dev.suil.data.KeyPath;
import dev.suil.diff.NodeResources;
import dev.suil.diff.PossibleResources;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.ssh.EvaluatedExports;
import dev.suil.ssh.GitCheck;
import dev.suil.ssh.GitDiff;
import dev.suil.ssh.GitModules;
import dev.suil.ssh.HostImport;
import dev.suil.ssh.PastRuns;
import dev.suil.ssh.RenderedTemplate;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.RunResult;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SavedPlan;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.report.Report;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The calls of the public API that take a workspace, in the order of a program's life. Each name starts with its method. */
final class ApiCalls {

    static final String NODE = "web-01";

    private static final Run ALL = Run.all();
    private static final OsFacts OS = new OsFacts("debian", "12", "debian", "bookworm", null);
    private static final RunListener QUIET = event -> {};

    private static final Map<String, String> PROJECT = Map.of(
            "ansible.cfg", "[defaults]\nroles_path = roles:~/roles\nprivate_key_file = keys/id\n",
            "hosts", "[web]\na\n",
            "group_vars/web.yml", "port: 81\n",
            "site.yml", "- {hosts: web, become: true, roles: [page]}\n",
            "roles/page/tasks/main.yml", "- template: {src: t.j2, dest: /srv/t}\n- copy: {src: f, dest: /srv/f}\n",
            "roles/page/templates/t.j2", "{{ port }}\n",
            "roles/page/files/f", "f\n");

    interface Call {
        Object on(OpenWorkspace opened) throws Exception;
    }

    private interface Document {
        void writeTo(OutputStream out) throws IOException;
    }

    private final Map<String, Call> calls = new LinkedHashMap<>();
    private final WorkspaceSecrets.Key key;

    /** @param scratch gets the projects that are imported */
    ApiCalls(WorkspaceSecrets.Key key, Path scratch) {
        this.key = key;
        read();
        run();
        write(scratch);
    }

    Map<String, Call> all() {
        return calls;
    }

    private void read() {
        calls.put("resolve", opened -> json(opened.resolve(ALL)));
        calls.put(
                "resolveForReading",
                opened -> json(WorkspaceFacade.layered(opened).resolveForReading(ALL, KeyPath.of("site"))));
        calls.put("resolveProvisionally", opened -> json(opened.resolveProvisionally(ALL)));
        calls.put("typed", opened -> json(opened.typed(opened.resolve(ALL))));
        calls.put("probed", opened -> json(opened.resolve(ALL).probed(NODE, OS)));
        calls.put(
                "reveal", opened -> opened.reveal(node(opened), key.identity()).get("site", Map.class));
        calls.put("nodes", opened -> WorkspaceFacade.layered(opened).nodes());
        calls.put("nodeNames", opened -> WorkspaceFacade.layered(opened).nodeNames());
        calls.put("roles", OpenWorkspace::roles);
        calls.put("modules", opened -> WorkspaceFacade.layered(opened).modules());
        calls.put("moduleNames", opened -> WorkspaceFacade.layered(opened).moduleNames());
        calls.put("exports", opened -> WorkspaceFacade.layered(opened).exports());
        calls.put("explain", opened -> opened.explain(ALL, KeyPath.of("site", "text")));
        calls.put("check", OpenWorkspace::check);
        calls.put("refresh", opened -> opened.refresh() == opened);
        calls.put("preview", opened -> json(Suil.preview(opened, ALL)));
        calls.put(
                "configWithOrigins",
                opened -> text(out -> WorkspaceJson.configWithOrigins(opened, opened.resolve(ALL), out)));
        calls.put("ansibleInventory", opened -> text(out -> WorkspaceJson.ansibleInventory(opened.resolve(ALL), out)));
        calls.put(
                "WorkspaceSchema",
                opened -> text(out -> WorkspaceSchema.named("role").write(opened, out)));
        calls.put("NodeResources", opened -> NodeResources.of(opened, ALL, OS));
        calls.put("PossibleResources", opened -> PossibleResources.of(opened, ALL, OS));
        calls.put(
                "WorkspaceDiff",
                opened -> Report.of(WorkspaceDiff.of(opened, opened, ALL, OS), "same")
                        .text());
        calls.put("EvaluatedExports", opened -> EvaluatedExports.of(opened).value());
        calls.put(
                "RenderedTemplate",
                opened -> RenderedTemplate.of(opened, opened.resolve(ALL).probed(NODE, OS), "site", "page"));
        calls.put("GitCheck", GitCheck::of);
        calls.put("GitDiff", opened -> GitDiff.of(opened.root()).between("HEAD", null, ALL, OS));
        calls.put("GitModules install", opened -> GitModules.of(opened.root()).install());
        calls.put("GitModules update", opened -> GitModules.of(opened.root()).update());
        calls.put("WorkspaceSecrets check", opened -> secrets(opened).check());
        calls.put("WorkspaceSecrets list", opened -> secrets(opened).list());
        calls.put("WorkspaceSecrets findPlain", opened -> secrets(opened).findPlain());
        calls.put(
                "WorkspaceSecrets encrypt",
                opened -> secrets(opened).decrypt(secrets(opened).encrypt(new byte[] {7}))[0]);
    }

    private void run() {
        calls.put(
                "plan through a shell",
                opened -> json(opened.plan(Run.node(NODE), NODE, ApiCalls::shell, List.of(key.identity()))));
        calls.put("plan", opened -> Report.of(run(opened).plan()).markdown());
        calls.put(
                "plan on this machine",
                opened -> SuilRun.of(opened, ALL.set("deployment.connector", "local"), settings())
                        .plan()
                        .failures());
        calls.put(
                "plan with OpenSSH",
                opened -> SuilRun.of(opened, ALL.set("deployment.connector", "openssh"), settings())
                        .plan()
                        .failures());
        calls.put("workspace", opened -> run(opened).workspace().roles());
        calls.put("preview", opened -> run(opened).preview().nodes().size());
        calls.put("test", opened -> run(opened).test(line -> {}).text(true));
        calls.put("facts", opened -> outcome(run(opened).facts(QUIET)));
        calls.put("apply a plan", opened -> {
            byte[] saved = text(run(opened).plan()::write).getBytes(StandardCharsets.UTF_8);
            return outcome(run(opened).apply(SavedPlan.read(saved)));
        });
        calls.put("apply", opened -> outcome(run(opened).apply(QUIET)));
        calls.put("exec", opened -> outcome(run(opened).exec("true", null, QUIET)));
        calls.put("read", opened -> {
            List<Object> printed = new ArrayList<>();
            return List.of(outcome(run(opened).read("echo 1", (node, bytes) -> printed.add(bytes), QUIET)), printed);
        });
        calls.put("history", opened -> {
            List<Integer> sizes = new ArrayList<>();
            return List.of(
                    outcome(run(opened).history(Instant.EPOCH, (node, log) -> sizes.add(log.size()), QUIET)), sizes);
        });
        calls.put("handlers", opened -> outcome(run(opened).handlers((node, pending) -> {}, QUIET)));
        calls.put("dropHandlers", opened -> outcome(run(opened).dropHandlers(null, (node, dropped) -> {}, QUIET)));
        calls.put("forget", opened -> outcome(run(opened).forget(List.of("file /gone"), QUIET)));
        calls.put("PastRuns", opened -> PastRuns.of(opened.state()).list().size());
    }

    private void write(Path scratch) {
        calls.put(
                "WorkspaceSecrets rekey",
                opened -> secrets(opened).rekey(false).paths().size());
        calls.put("init", opened -> Suil.init(opened.root().resolve("new")));
        calls.put("InventoryImport from the disk", opened -> imported(scratch, made(opened, "imported")));
        calls.put("InventoryImport within", opened -> {
            Path workspace = made(opened, "within");
            return imported(Files.isDirectory(workspace) ? workspace : scratch, workspace);
        });
        calls.put(
                "InventoryImport to the disk",
                opened -> imported(
                        Files.isDirectory(opened.root()) ? opened.root() : scratch,
                        Files.createTempDirectory(scratch, "new")));
        calls.put("HostImport", opened -> {
            HostImport.of(opened, NODE, "found", secrets(opened), settings());
            return "may start";
        });
    }

    private WorkspaceSecrets secrets(OpenWorkspace opened) {
        return WorkspaceSecrets.of(opened.root())
                .withRecipients(List.of(key.recipient()))
                .withAgeKeys(List.of(key.identity()))
                .withEnvironment(name -> "set");
    }

    private RunSettings settings() {
        return RunSettings.defaults().withAgeKeys(List.of(key.identity()));
    }

    private SuilRun run(OpenWorkspace opened) {
        return SuilRun.of(opened, ALL, settings());
    }

    private static Object imported(Path parent, Path workspace) throws IOException {
        Path project = parent.resolve("projects/ansible");
        for (Map.Entry<String, String> file : PROJECT.entrySet()) {
            Files.createDirectories(project.resolve(file.getKey()).getParent());
            Files.writeString(project.resolve(file.getKey()), file.getValue());
        }
        ImportedInventory result = InventoryImport.of(project.resolve("hosts"))
                .withPlaybook(project.resolve("site.yml"))
                .rolesInto(workspace);
        return result.written() + " " + result.gaps(result.modules().get(0));
    }

    private static Path made(OpenWorkspace opened, String name) throws IOException {
        Path folder = opened.root().resolve(name);
        return Files.isDirectory(opened.root()) ? Files.createDirectory(folder) : folder;
    }

    private static Node node(OpenWorkspace opened) {
        return opened.resolve(ALL).nodes().get(0);
    }

    private static String outcome(RunResult result) {
        return result.nodes() + " " + result.changed() + " " + result.failures() + " " + result.problems();
    }

    private static String json(Object value) throws IOException {
        return new ObjectMapper().writeValueAsString(value);
    }

    private static String text(Document document) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        document.writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static byte[] shell(String script) throws IOException {
        Process process = new ProcessBuilder("sh").start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(script.getBytes(StandardCharsets.UTF_8));
        }
        return process.getInputStream().readAllBytes();
    }
}
