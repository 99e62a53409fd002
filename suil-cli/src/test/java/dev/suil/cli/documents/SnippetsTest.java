package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the reference snippets that show only part of a workspace, or files that suil writes. */
@Tag(Tier.VERIFY)
final class SnippetsTest {

    private static final String ROLE = "data/roles/web.yaml";

    @TempDir
    Path scratch;

    @Test
    void roleInTheReadmeWorksAfterInit() throws IOException {
        SuilCommand suil = SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch);
        printed(suil, "suil init");

        Files.writeString(suil.folder().resolve(ROLE), Pages.block("../README.md", "modules: [base"));

        // config instead of the dry run, which needs the host
        FollowedPage readme = FollowedPage.of(Path.of("../README.md"))
                .section("Use it on a host")
                .with(Map.of("apply --role web --dry-run", "config --role web"));

        assertThat(readme.follow(suil, true)).contains("firewall", "upgrades", "127.0.0.1:8080");
        assertThat(suil.run("validate").all()).contains("no errors found").doesNotContain("warning");
    }

    @ParameterizedTest
    @CsvSource({"../README.md, suil", "../docs/README.md, The suil manual"})
    @Needs(programs = "git")
    void diffInTheReadmeIsWhatSuilPrints(Path page, String title) throws IOException {
        SuilCommand suil = SuilCommand.in(Files.createDirectory(scratch.resolve("workspace")), scratch);
        String edit = String.join(
                " && ",
                "echo 'role: web' >data/nodes/web-01.example.com.yaml",
                "git init -q",
                "git add .",
                "git -c user.name=ann -c user.email=ann@example.com commit -qm web",
                "sed -i.bak s/8080/9000/ " + ROLE,
                "rm " + ROLE + ".bak");
        FollowedPage readme =
                FollowedPage.of(page).section(title).with(Map.of("$ suil diff", "$ " + edit + " && suil diff"));
        printed(suil, "suil init");

        assertThat(readme.follow(suil, true)).contains(" data/roles/web.yaml:4");
    }

    @ParameterizedTest
    @CsvSource({
        "reference/resources.md, 'resources:', '{}', client_max_body_size 20m;",
        "reference/modules.md, /etc/issue.net, '{text: Welcome}', Welcome"
    })
    void openingModuleWritesItsFile(String page, String part, String config, String line) throws IOException {
        assertThat(planned(Pages.block(page, part), "unused", config)).contains("+" + line);
    }

    @ParameterizedTest
    @CsvSource({"reference/ssh.md, bastion.example.com", "reference/ready-modules.md, /srv/www"})
    void openingDataReachesTheNode(String page, String value) throws IOException {
        SuilCommand suil = in(shop().common("edition: 2").file("data/roles/web.yaml", Pages.block(page, value)));

        assertThat(printed(suil, "suil config --all --json")).contains(value);
    }

    @Test
    void exampleWorkspaceHasTheVersionsOfItsPage() throws IOException {
        Path example = Pages.DOCS.resolve("example");

        assertThat(FollowedPage.of(example.resolve("README.md")).follow(SuilCommand.in(example, scratch), true))
                .contains("1.1.0");
    }

    @Test
    void requirementsDependOnTheOs() throws IOException {
        TestWorkspace workspace =
                shop().module("shop", "requires.yaml", Pages.block("reference/modules.md", "all: [base]"));
        for (String module : List.of("shop", "base", "apt", "backports")) {
            workspace = workspace.module(module, "module.yaml", "resources: []");
        }

        assertThat(printed(in(workspace), "suil config --all"))
                .containsSubsequence("modules: base", "apt", "backports");
    }

    @Test
    void itemsInheritTheGroupModeByDefault() throws IOException {
        String module = Pages.block("reference/modules.md", "when: tls.enabled");

        assertThat(planned(
                        module, "tls.conf", "{tls: {enabled: yes, certificates: [{name: a, certificate: b, key: c}]}}"))
                .containsSubsequence("/etc/ssl/a.crt", "0640", "/etc/ssl/a.key", "0600", "reload nginx");
    }

    @Test
    void loopsRepeatTheirItems() throws IOException {
        String module = Pages.block("reference/modules.md", "each: accounts");
        String accounts = module.replaceFirst("(?s).*?# (.*?)\n.*", "$1");

        assertThat(planned(module, "unused", "{accounts: " + accounts + "}"))
                .containsSubsequence("user ann", "/bin/bash", "user bob", "/bin/sh", "/srv/shop/logs", "/srv/shop/tmp");
    }

    @Test
    void nestedLoopSkipsAMissingList() throws IOException {
        String module = Pages.block("reference/modules.md", "each: projects");
        String projects = module.replaceFirst("(?s).*?# (.*?)\n.*", "$1");

        assertThat(planned(module, "unused", "{projects: " + projects + "}"))
                .containsSubsequence("/srv/shop/ann", "/srv/shop/bob")
                .doesNotContain("blog");
    }

    @Test
    void conditionsSkipTheirItems() throws IOException {
        assertThat(planned(Pages.block("reference/modules.md", "package: httpd"), "unused", "{port: 80}"))
                .contains("apache2")
                .doesNotContain("httpd", "/srv/cache");
    }

    @ParameterizedTest
    @CsvSource({
        "reference/failed-applies.md, install-dependencies, restart shop",
        "reference/health-checks.md, inet_interfaces, restart postfix"
    })
    void itemsNotifyTheirHandler(String page, String part, String handler) throws IOException {
        assertThat(planned("resources:\n" + Pages.block(page, part), "unused", "{}"))
                .contains(part, handler);
    }

    @Test
    void commandWithOnceNeedsNoCondition() throws IOException {
        assertThat(planned(Pages.block("reference/rollouts.md", "once: yes"), "unused", "{}"))
                .contains("/opt/shop/migrate");
    }

    @Test
    void variablesAreRenderedAndMissingFactsAreFalse() throws IOException {
        assertThat(planned(Pages.block("reference/modules.md", "when: facts.auditd"), "site.rules", "{version: 15}"))
                .contains("/var/lib/postgresql/15/main")
                .doesNotContain("site.rules");
    }

    @Test
    void factGivesTheAddressOfAnInterface() throws IOException {
        String module = Pages.block("reference/modules.md", "when: facts.auditd");
        String host = "facts: {eth0: [{addr_info: [{local: 192.0.2.9}]}]}, state: {file: {/etc/hosts: {content: ''}}}";

        assertThat(planned(module, "site.rules", "{version: 15}, " + host)).contains("192.0.2.9 ");
    }

    @Test
    void canaryNeedsItsOwnVersionOfAModule() throws IOException {
        SuilCommand suil = in(shop().role("web", "modules: [nginx]", "labels: {ring: canary}")
                .file("modules.yaml", Pages.block("reference/git-modules.md", "label.ring=canary")));

        assertThat(suil.run("validate").all()).contains("v1.5.0 of module 'nginx' is not installed");
    }

    @Test
    void readyModuleNeedsOnlyItsEntry() throws IOException {
        SuilCommand suil = in(shop().role("web", "modules: [nginx]")
                .file("modules.yaml", Pages.block("reference/ready-modules.md", "builtin: true")));

        assertThat(printed(suil, "suil config --all nginx.ports")).contains("443");
    }

    @Test
    void editedSecretsAreSavedAsThePageShows() throws IOException {
        Path edited = Files.writeString(scratch.resolve("edited"), Pages.block("reference/secrets.md", "!SECRET"));
        SuilCommand suil = in(shop().common("secret_syntax: yaml").data("shop", "shop: {}"))
                .with("EDITOR", "cp " + edited);
        FollowedPage.of(Pages.DOCS.resolve("reference/secrets.md")).follow(suil, false);

        printed(suil, "suil edit data/modules/shop.yaml");

        // the age header, which is the same for every secret
        String start = Pages.block("reference/secrets.md", "!ENC").replaceFirst("(?s).*(password: .{45}).*", "$1");
        assertThat(suil.folder().resolve("data/modules/shop.yaml")).content().startsWith(start);
        assertThat(printed(suil, "suil decrypt data/modules/shop.yaml:key"))
                .startsWith("-----BEGIN PRIVATE KEY-----\n");
    }

    @Test
    @Tag(Tier.CI)
    @Tag(Subject.DOCUMENTS)
    void loopWritesTheSchemasThatTheEditorReads() throws IOException {
        SuilCommand suil = in(shop());

        printed(suil, Pages.block("reference/cli.md", "suil schema $name"));

        JsonNode settings = new ObjectMapper().readTree(Pages.block("reference/cli.md", "yaml.schemas"));
        settings.path("yaml.schemas")
                .fieldNames()
                .forEachRemaining(file ->
                        assertThat(suil.folder().resolve(file)).content().contains("$schema"));
    }

    @Test
    void shellFindsAndCompletesSuil() throws IOException {
        // The start script would start a build, so a function calls the test launcher instead.
        String script = "suil() { ~/bin/suil \"$@\"; }\n" + Pages.block("install.md", "PATH=")
                + "type -P suil; complete -p suil";

        assertThat(printed(SuilCommand.in(Path.of(".."), scratch), script)).contains("/suil-cli/bin/suil\ncomplete ");
    }

    @Test
    void documentedUsageMatchesTheHelp() throws IOException {
        assertThat(printed(in(shop()), "suil --help"))
                .contains(Pages.block("reference/cli.md", "[-C DIR]").strip());
    }

    @Test
    void runWritesTheListedFiles() throws Exception {
        try (ExampleWorld world = ExampleWorld.in(scratch)) {
            String files = printed(world.suil(), "find .runs -type d | sed 's,$,/,'; find .runs -type f");

            assertThat(Pages.block("reference/records.md", ".runs/").lines())
                    .map(line -> line.strip().replaceFirst(" .*", "").replaceAll("\\d", "."))
                    .allSatisfy(name -> assertThat(files).containsPattern(name + "\n"));
        }
    }

    /** What a module would do on a new host. */
    private String planned(String module, String template, String config) throws IOException {
        SuilCommand suil = in(shop().module("shop", "module.yaml", module)
                .module("shop", "templates/" + template, "text")
                .module("shop", "tests/main.yaml", "a new host: {config: " + config + "}"));
        printed(suil, "suil test --update");
        return Files.readString(suil.folder().resolve("modules/shop/tests/main.golden"));
    }

    private static TestWorkspace shop() {
        return TestWorkspace.empty()
                .role("web", "modules: [shop]")
                .node("web-01", "role: web")
                .file(
                        "facts/web-01/suil.yaml",
                        Pages.text(Pages.DOCS.resolve("example/facts/web-02.example.com/suil.yaml")));
    }

    private SuilCommand in(TestWorkspace workspace) throws IOException {
        return SuilCommand.in(workspace.writeTo(scratch.resolve("workspace")), scratch);
    }

    private static String printed(SuilCommand suil, String script) throws IOException {
        SuilCommand.Result result = suil.shell(script);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.out();
    }
}
