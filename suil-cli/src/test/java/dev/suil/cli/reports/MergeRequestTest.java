package dev.suil.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.secret.Age;
import dev.suil.internal.secret.Recipients;
import dev.suil.internal.secret.SecretSyntax;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the review workflow: saving, printing and applying plans, and showing problems at their source lines. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
final class MergeRequestTest {

    private static final Path SCHEMA = Path.of("../docs/schemas/plan.schema.json");
    private static final String PLAIN = "correct horse battery staple";

    @TempDir
    private Path scratch;

    private final Age.NewKey key = Age.newKey();
    private Path workspace;
    private EmbeddedNode node;

    @BeforeEach
    void layOut() throws IOException {
        workspace = scratch.resolve("repository/hosts");
        node = EmbeddedNode.start();
        StringBuilder data = new StringBuilder("role: web\ndeployment:\n  ssh_config_file: /dev/null\n");
        node.deployment().forEach((name, value) -> data.append("  " + name + ": " + value + "\n"));
        write("data/nodes/web-01.example.com.yaml", data + "web: {root: " + node.root() + "}\n");
        write("data/common.yaml", "deployment: {}\n");
        write("data/roles/web.yaml", "modules: [web]\nweb: {password: " + secret(PLAIN) + "}\n");
        module("long `text`\\n".repeat(30));
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    void aSavedPlanFollowsItsSchemaAndHasNoSecret() throws IOException {
        ok("apply", "--role", "web", "--dry-run", "--out", "plan.json");

        String plan = Files.readString(workspace.resolve("plan.json"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(Files.readString(SCHEMA), InputFormat.JSON)
                        .validate(plan, InputFormat.JSON))
                .isEmpty();
        assertThat(plan).doesNotContain(PLAIN).doesNotContain("horse");
    }

    @Test
    void savedPlanIsAppliedButIsRefusedAfterASecretChanges() throws IOException {
        ok("apply", "--role", "web", "--dry-run", "--out", "plan.json");
        write("data/roles/web.yaml", "modules: [web]\nweb: {password: " + secret("another one") + "}\n");

        SuilCommand.Result refused = suil().run("apply", "--plan", "plan.json", "--confirm");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("no longer matches the reviewed plan", "/secret has a different secret");
        assertThat(node.root().resolve("secret")).doesNotExist();
        assertThat(node.root().resolve("var/lib/suil"))
                .as("the host is not even locked")
                .doesNotExist();

        ok("apply", "--role", "web", "--dry-run", "--out", "plan.json");
        ok("apply", "--plan", "plan.json", "--confirm");
        assertThat(node.root().resolve("secret")).hasContent("another one");
    }

    @Test
    void markdownHasRowsAndFoldedDiffsAndNoCiLog() {
        SuilCommand.Result result = suil().with("GITHUB_ACTIONS", "true")
                .run("apply", "--role", "web", "--dry-run", "--format", "markdown");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(result.out())
                .startsWith("### Plan for role web: 1 node would change\n")
                .contains("  - `+ file " + node.root() + "/secret`: `mode 0600, content differs (secret)`")
                .contains("<details><summary>+30 lines</summary>\n\n    ```diff\n    @@ ")
                .doesNotContain("::group::", PLAIN);
    }

    @Test
    void headlineDoesNotClaimThatAnUnreadHostMatches() {
        SuilCommand.Result result = suil().line("suil apply --role web --dry-run -q --format markdown"
                + " --set deployment.ssh_port=1 --set deployment.ssh_connect_retries=0");

        assertThat(result.out()).contains(": 1 failed\n").doesNotContain("nothing to change");
    }

    @Test
    @Needs(programs = "git")
    void driftScriptCanPullWhenFactsAreAlreadySavedLocally() throws IOException {
        FollowedPage recipe = FollowedPage.of(Path.of("../docs/cookbook.md")).section("Report drift at night");
        write("drift.sh", recipe.code("sh"));
        write(".gitignore", "/.runs/\n/facts/*/*\n!/facts/*/suil.yaml\n");
        String commit = "git add . && git -c user.name=Ann -c user.email=ann@example.com commit -qm Hosts && ";
        String night = "cd ../night && sh drift.sh";

        SuilCommand.Result drift = suil().shell("git init -q && " + commit + "git clone -q . ../night && " + night);
        assertThat(drift.exit()).as(drift.all()).isEqualTo(4);
        assertThat(drift.out()).contains("### Plan", "+long");

        ok("apply", "--all", "--confirm");
        SuilCommand.Result same = suil().shell(commit + night);
        assertThat(same.all()).isEmpty();
        assertThat(same.exit()).isZero();
    }

    @Test
    void aSavedPlanIsPrintedWithoutConnecting() {
        ok("apply", "--role", "web", "--dry-run", "--out", "plan.json");
        int connections = node.connections();

        assertThat(ok("apply", "--plan", "plan.json").out()).startsWith("### Plan for role web: 1 node would change\n");
        assertThat(node.connections()).isEqualTo(connections);
    }

    @ParameterizedTest
    @CsvSource({
        "apply --role web --out x, --out needs --dry-run",
        "apply --role web --dry-run --out x --set a.b=1, --out cannot be used with --set",
        "apply --role web --format markdown, --format markdown needs a plan",
        "apply --role web --dry-run --format pdf, --format must be",
        "apply --plan none.json --confirm, cannot read the plan none.json",
        "apply --plan data/common.yaml --confirm, cannot read the plan data/common.yaml",
        "apply --plan plan.json --role web --confirm, --role cannot be used with --plan"
    })
    void wrongUsageIsExplained(String line, String message) {
        SuilCommand.Result result = suil().run(line.split(" "));

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).startsWith("suil: " + message);
    }

    @Test
    void problemsAreAnnotatedAtTheirLineInAGitHubBuild() throws IOException {
        write("data/roles/web.yaml", "modules: [web]\nweb: [a, !nonsense b]\n");

        SuilCommand.Result result = suil().with(Map.of(
                        "GITHUB_ACTIONS",
                        "true",
                        "GITHUB_WORKSPACE",
                        scratch.resolve("repository").toString()))
                .run("config", "--role", "web");

        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("\n::error file=hosts/data/roles/web.yaml,line=2,col=10::");
        assertThat(suil().run("config", "--role", "web").all()).doesNotContain("::error");
    }

    @Test
    void failedOperationIsAnnotatedAtItsResource() throws IOException {
        write(
                "modules/web/module.yaml",
                "resources:\n  - command: echo 100% full; exit 3\n    creates: " + node.root() + "/never\n");

        SuilCommand.Result result = suil().with("GITHUB_ACTIONS", "true").run("apply", "--role", "web", "--confirm");

        assertThat(result.err())
                .contains("\n::error file=modules/web/module.yaml,line=2,col=5::web-01.example.com: ")
                .contains("failed%0A100%25 full");
    }

    @Test
    void gitLabGetsAReportOfAllProblems() throws IOException {
        write("data/roles/web.yaml", "modules: [web]\nweb: [a, !nonsense b]\n");

        SuilCommand.Result result = suil().with(
                        "CI_PROJECT_DIR", scratch.resolve("repository").toString())
                .run("validate", "--code-quality", "report.json");

        assertThat(result.exit()).isEqualTo(3);
        JsonNode first = new ObjectMapper()
                .readTree(workspace.resolve("report.json").toFile())
                .path(0);
        assertThat(first.at("/location/path").asText()).isEqualTo("hosts/data/roles/web.yaml");
        assertThat(first.at("/location/lines/begin").asInt()).isEqualTo(2);
        assertThat(first.at("/severity").asText()).isEqualTo("major");
        assertThat(first.at("/fingerprint").asText()).hasSize(64);
    }

    private String secret(String plain) {
        return SecretSyntax.BRACKETS.write(
                Age.encrypt(plain.getBytes(StandardCharsets.UTF_8), Recipients.parse(key.recipient())));
    }

    private void module(String text) throws IOException {
        write(
                "modules/web/module.yaml",
                "resources:\n  - file: \"{{ root }}/text\"\n    content: \"" + text + "\"\n"
                        + "  - file: \"{{ root }}/secret\"\n    content: \"{{ password }}\"\n");
    }

    private void write(String file, String text) throws IOException {
        Path path = workspace.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private SuilCommand.Result ok(String... arguments) {
        SuilCommand.Result result = suil().run(arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result;
    }

    private SuilCommand suil() {
        return SuilCommand.in(workspace, scratch).with("SUIL_AGE_KEY", key.identity());
    }
}
