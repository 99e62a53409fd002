package dev.suil.cli.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceJson;
import dev.suil.WorkspaceOptions;
import dev.suil.WorkspaceSchema;
import dev.suil.WorkspaceSecrets;
import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.data.KeyPath;
import dev.suil.ssh.EvaluatedExports;
import dev.suil.ssh.GitCheck;
import dev.suil.ssh.GitModules;
import dev.suil.ssh.HostImport;
import dev.suil.ssh.RenderedTemplate;
import dev.suil.ssh.RunSettings;
import dev.suil.ssh.SuilRun;
import dev.suil.ssh.TestReport;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that uses only the public API gets what the commands print. */
final class LibraryParityTest {

    @TempDir
    Path scratch;

    private interface Document {
        void write(OutputStream out) throws IOException;
    }

    private OpenWorkspace open() {
        Path folder = TestWorkspace.empty()
                .common("exports: {tls: '[.nodes[].config.app.tls]'}")
                .role("web", "modules: [app]")
                .node("a", "role: web")
                .node("b", "role: web")
                .knownOs("a", "debian", "12")
                .data("app", "app: {tls: no, port: 81}")
                .module(
                        "app",
                        "schema.yaml",
                        "type: object",
                        "properties: {tls: {type: boolean}, port: {type: integer}}")
                .module("app", "module.yaml", "resources: [{file: /etc/app, template: app.conf}]")
                .module("app", "templates/app.conf", "port {{ port }};")
                .writeTo(scratch.resolve("site"));
        return Suil.open(folder, WorkspaceOptions.defaults().withCache(scratch.resolve("cache")));
    }

    private void assertPrints(String line, Document document) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        document.write(out);
        assertThat(out.toString(UTF_8))
                .as(line)
                .isNotEmpty()
                .isEqualTo(SuilCommand.in(scratch.resolve("site"), scratch)
                        .line(line)
                        .out());
    }

    @Test
    void documentsAreThoseOfTheCommands() throws IOException {
        OpenWorkspace site = open();
        Directory all = site.resolve(Run.all());
        KeyPath tls = KeyPath.of("app", "tls");
        Directory invalid = Suil.preview(site, Run.all().set("app.port=http"));

        assertPrints("suil config --all --json", out -> WorkspaceJson.config(site, all, out));
        assertPrints("suil config --all --json --origins", out -> WorkspaceJson.configWithOrigins(site, all, out));
        assertPrints("suil config --all --json app.tls", out -> WorkspaceJson.configAt(site, all, tls, out));
        assertPrints(
                "suil config --all --json --set app.port=http", out -> WorkspaceJson.problems(invalid.problems(), out));
        assertPrints("suil validate --json", site.check()::write);
        assertPrints("suil nodes --json", out -> WorkspaceJson.nodes(site, out));
        assertPrints("suil nodes --ansible", out -> WorkspaceJson.ansibleInventory(all, out));
        assertPrints("suil explain --all --json app.tls", site.explain(Run.all(), tls)::write);
        assertPrints("suil schema role", out -> WorkspaceSchema.named("role").write(site, out));
        assertPrints("suil export", EvaluatedExports.of(site)::write);
    }

    @Test
    void strictCheckFindsPlainSecrets() throws IOException {
        Files.writeString(open().root().resolve("data/roles/db.yaml"), "db: {password: hunter2000}\n");
        OpenWorkspace site = Suil.open(scratch.resolve("site"));

        assertPrints("suil validate --strict --json", GitCheck.strict(site)::write);
        assertThat(GitCheck.strict(site).warnings())
                .hasSizeGreaterThan(GitCheck.of(site).warnings().size());
    }

    @Test
    void testsAreThoseOfTheCommands() throws IOException {
        Path tests = Files.createDirectories(open().root().resolve("modules/app/tests"));
        Files.writeString(tests.resolve("main.yaml"), "wrong: {config: {port: 1}, want: {changes: []}}\n");
        OpenWorkspace site = Suil.open(scratch.resolve("site"));
        RunSettings settings = RunSettings.defaults();

        assertPrints("suil test --json", TestReport.of(site, Set.of(), settings, line -> {})::write);
        assertThat(SuilRun.of(site, Run.all(), settings).test(line -> {}).ok()).isFalse();
        assertThat(SuilRun.of(site, Run.all().skip("app"), settings)
                        .test(line -> {})
                        .count())
                .isZero();
        assertThatThrownBy(() -> TestReport.of(site, Set.of("ap"), settings, line -> {}))
                .hasMessageContaining("no module 'ap'");
    }

    @Test
    void previewIsThatOfTheCommand() throws IOException {
        OpenWorkspace site = open();
        Directory preview = SuilRun.of(site, Run.all(), RunSettings.defaults().withParallel(2))
                .preview();

        assertPrints("suil apply --all --parallel 2 --json", out -> WorkspaceJson.config(site, preview, out));
    }

    @Test
    void exportIsAPlainValueWithTheTypesOfTheSchema() {
        assertThat(EvaluatedExports.of(open(), "tls").value()).isEqualTo(List.of(false, false));
        assertThatThrownBy(() -> EvaluatedExports.of(open(), "ssl")).hasMessageContaining("no export 'ssl'");
    }

    @Test
    void templateIsRenderedOnlyIfTheOsIsKnown() {
        OpenWorkspace site = open();
        List<Node> nodes = site.resolve(Run.all()).nodes();

        assertThat(RenderedTemplate.of(site, nodes.get(0), "app", "app.conf"))
                .extracting(one -> one.use().orElseThrow() + ": " + one.text())
                .containsExactly("file /etc/app: port 81;\n");
        assertThatThrownBy(() -> RenderedTemplate.of(site, nodes.get(1), "app", "app.conf"))
                .hasMessageContaining("the OS of b is not known");
    }

    @Test
    @Tag(Tier.VERIFY)
    void programUpdatesAndInstallsItsGitModules() {
        Repository repository = Repository.in(scratch.resolve("repository"));
        for (int version = 1; version <= 2; version++) {
            repository
                    .file("data/main.yaml", "app: {version: " + version + "}\n")
                    .commit();
            repository.git("tag", "v" + version + ".0.0");
        }
        Path folder = TestWorkspace.empty()
                .role("web", "modules: [app]")
                .node("a", "role: web")
                .file("modules.yaml", "modules:", "  app:", "    git: " + repository.url(), "    version: v1.0.0")
                .writeTo(scratch.resolve("site"));
        Path cache = scratch.resolve("cache");
        GitModules modules = GitModules.of(folder).withCache(cache);

        assertThat(modules.update().modules()).extracting(row -> row.get("to")).containsExactly("v2.0.0");
        assertThat(modules.install().problems()).isEmpty();
        Node node = Suil.open(folder, WorkspaceOptions.defaults().withCache(cache))
                .resolve(Run.all())
                .nodes()
                .get(0);
        assertThat(node.get("app.version", int.class)).isEqualTo(2);
    }

    @Test
    void hostImportRefusesAModuleNameThatIsTakenOrInvalid() {
        OpenWorkspace site = open();
        WorkspaceSecrets secrets = WorkspaceSecrets.of(site.root());

        assertThatThrownBy(() -> HostImport.of(site, "a", "app", secrets, RunSettings.defaults()))
                .hasMessageContaining("modules/app already exists");
        assertThatThrownBy(() -> HostImport.of(site, "a", "../app", secrets, RunSettings.defaults()))
                .isInstanceOf(SuilException.class);
    }
}
