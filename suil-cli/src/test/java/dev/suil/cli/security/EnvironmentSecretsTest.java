package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code !ENV} on the command line. */
@Tag(Tier.VERIFY)
final class EnvironmentSecretsTest extends PruningHost {

    @BeforeEach
    void layOut() throws IOException {
        write("data/roles/web.yaml", "modules: [m]\nm:\n  password: !ENV SHOP_PASSWORD");
        module("m", """
                resources:
                  - {file: HOST/conf, content: 'password={{ password }}', notify: restart}
                  - {command: 'echo ran >>HOST/triggered', triggers: '{{ password }}'}
                handlers:
                  restart: {command: 'echo ran >>HOST/restarted'}
                """);
    }

    @Test
    @Needs(programs = "git")
    void pipelineReviewsWithoutValuesAndAppliesInAnotherJob() throws IOException {
        suil(0, "facts --all");
        SuilCommand review = SuilCommand.in(workspace(), folder);
        review.shell("git init -q && git add -f . && git -c user.name=a -c user.email=a@example.com commit -qm one");
        write("data/roles/web.yaml", "modules: [m]\nm:\n  password: !ENV NEW_PASSWORD");
        write("modules/m/templates/t", "is {{ password }}");

        assertThat(suil(0, "validate --strict")).doesNotContain("warning");
        assertThat(suil(0, "diff HEAD"))
                .contains("-password=env:SHOP_PASSWORD", "+password=env:NEW_PASSWORD")
                .doesNotContain("unencrypted", "sha256");
        assertThat(suil(0, "config --all --json")).contains("\"env:NEW_PASSWORD\"");
        assertThat(suil(0, "explain --node a m.password")).contains("env:NEW_PASSWORD");
        assertThat(suil(0, "render --node a m t")).contains("is env:NEW_PASSWORD");
        assertThat(suil(0, "secrets list")).contains("m.password environment env:NEW_PASSWORD");

        with("NEW_PASSWORD", "tr0ub4dor", 0, "apply --all --dry-run --out ../plan.json");
        assertThat(suil(3, "apply --plan ../plan.json --confirm")).contains("NEW_PASSWORD is not set");
        review.shell("cp -a . ../job && rm -rf ../job/.runs");
        with("NEW_PASSWORD", "tr0ub4dor", 0, "-C ../job apply --plan ../plan.json --confirm");

        assertThat(host.resolve("conf")).hasContent("password=tr0ub4dor");
        assertThat(suil(0, "-C ../job runs show --json")).doesNotContain("unencrypted", "tr0ub4dor");
        assertThat(folder.resolve("plan.json")).content().doesNotContain("tr0ub4dor");
    }

    @Test
    void rotatedValueRestartsItsUsersOnce() {
        for (String value : List.of("first-value", "first-value", "second-value", "second-value")) {
            with("SHOP_PASSWORD", value, 0, "apply --all --confirm");
        }

        assertThat(host.resolve("conf")).hasContent("password=second-value");
        assertThat(host.resolve("restarted")).hasContent("ran\nran");
        assertThat(host.resolve("triggered")).hasContent("ran\nran");
    }

    @Test
    void planBindsTheNameAndItsChanges() throws IOException {
        with("SHOP_PASSWORD", "first-value", 0, "apply --all --confirm");
        with("SHOP_PASSWORD", "first-value", 0, "apply --all --dry-run --out ../nothing.json");
        with("SHOP_PASSWORD", "second-value", 0, "apply --all --dry-run --out ../rotation.json");

        with("SHOP_PASSWORD", "second-value", 1, "apply --plan ../nothing.json --confirm");
        write("data/roles/web.yaml", "modules: [m]\nm:\n  password: !ENV OTHER");
        assertThat(with("OTHER", "second-value", 1, "apply --plan ../rotation.json --confirm"))
                .contains("secret");

        assertThat(host.resolve("conf")).hasContent("password=first-value");
    }

    @Test
    void allMissingVariablesAreNamedBeforeConnecting() throws IOException {
        write("data/nodes/a.yaml", """
                role: web
                deployment: {ssh_port: 1, sudo: yes, sudo_password: !ENV SUDO}
                m: {url: !REF "{db.user}:{db.password}"}
                db: {user: !ENV DB_USER, password: !ENV DB_PASSWORD, unused: !ENV UNUSED}""");

        assertThat(with("SHOP_PASSWORD", "", 3, "apply --all --dry-run"))
                .contains("SHOP_PASSWORD is empty", "SUDO is not set", "DB_USER is not set", "DB_PASSWORD is not set")
                .doesNotContain("variable UNUSED", "refused");
        assertThat(with("SHOP_PASSWORD", "\uFFFD", 3, "secrets check")).contains("not valid UTF-8", "UNUSED");
        assertThat(with("SHOP_PASSWORD", "ENC[AES256_GCM,data:x]", 3, "apply --all --dry-run"))
                .contains("sops exec-env");
    }

    @Test
    void moduleNamedSopsIsNoEncryptedFile() throws IOException {
        write("data/roles/web.yaml", "modules: [sops]\nsops: {version: 3.9.4, mac: off, age: [{recipient: age1abc}]}");

        assertThat(with("SHOP_PASSWORD", "", 0, "config --node a")).contains("3.9.4", "age1abc");
    }

    @Test
    void lookupAndLoginUseVariables() throws IOException {
        Map<String, Object> deployment = new LinkedHashMap<>(node.deployment());
        String key = Files.readString(Path.of((String) deployment.remove("ssh_key")));
        write(
                "data/common.yaml",
                "lookups: workspace\ndeployment: " + new ObjectMapper().writeValueAsString(deployment));
        write("data/roles/db.yaml", "deployment: {connector: none}\ndb: {password: !ENV DB_PASSWORD}");
        write("data/nodes/b.yaml", "role: db");
        write("data/nodes/a.yaml", """
                role: web
                deployment: {ssh_key: !ENV DEPLOY_KEY}
                m: {password: !replace+REF "{m.url}", url: !LOOKUP {field: db.password, format: '{value}@{node}', one: yes}}""");
        write(".env", "DEPLOY_KEY='" + key + "'");

        with("DB_PASSWORD", "tr0ub4dor", 0, "apply --node a --confirm");

        assertThat(host.resolve("conf")).hasContent("password=tr0ub4dor@b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SHOP_PASSWORD=a$b#c # comment                              | a$b#c
            not a line<LF>export SHOP_PASSWORD='a\\nb'<CR>              | a\\nb
            SHOP_PASSWORD="a\\"b\\\\c<LF>d"                             | a"b\\c<LF>d
            SHOP_PASSWORD=real<LF>OTHER="x<LF>SHOP_PASSWORD=inside<LF>" | real
            SHOP_PASSWORD=old<LF>OTHER=it's<LF>SHOP_PASSWORD='new'      | new
            """)
    void dotEnvSuppliesWhatTheEnvironmentLacks(String text, String value) throws IOException {
        write(".env", "\uFEFF" + text.replace("<LF>", "\n").replace("<CR>", "\r"));

        apply();
        assertThat(host.resolve("conf")).content().isEqualTo("password=" + value.replace("<LF>", "\n"));
        with("SHOP_PASSWORD", "from-outside", 0, "apply --all --confirm");
        assertThat(host.resolve("conf")).hasContent("password=from-outside");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"tr0ub\\n4dor\"", "'tr0ub4dor", "${A}tr0ub", "\"$(echo tr0ub)\""})
    void unclearValueInDotEnvIsAnError(String value) throws IOException {
        write(".env", "A=1\nSHOP_PASSWORD=" + value);

        assertThat(suil(3, "apply --all --dry-run"))
                .contains("SHOP_PASSWORD: .env:2: ")
                .doesNotContain("tr0ub");
    }

    @Test
    void doubtfulValueInDotEnvIsRefusedUntilItHasQuotes() throws IOException {
        write(".env", "SHOP_PASSWORD=tr0ub #4dor");

        assertThat(suil(0, "validate --strict")).doesNotContain("warning");
        for (String command : List.of("secrets check", "apply --all --confirm")) {
            assertThat(suil(3, command))
                    .containsOnlyOnce(".env:1: the value of SHOP_PASSWORD ends before")
                    .contains("single quotes")
                    .doesNotContain("tr0ub");
        }
        assertThat(host.resolve("conf")).doesNotExist();

        write(".env", "SHOP_PASSWORD='tr0ub #4dor'");
        apply();
        assertThat(host.resolve("conf")).hasContent("password=tr0ub #4dor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "$SHOP", "\"${SHOP}\"", "[SHOP, tr0ub4dor]", "tr0ub4dor-", "SUIL_AGE_KEY"})
    void badNameIsAnErrorThatShowsNoValue(String name) throws IOException {
        write("data/roles/web.yaml", "modules: [m]\nm:\n  password: !ENV " + name);

        assertThat(suil(3, "validate"))
                .contains("web.yaml:3:13", "secret.malformed")
                .doesNotContain("tr0ub4dor");
    }

    @Test
    @Needs(programs = "git")
    void onlyTheWorkspacesOwnLayersReadTheEnvironment() throws IOException {
        write("modules/m/data/main.yaml", "m: {token: !ENV TOKEN}");
        suil(0, "validate");
        SuilCommand.in(workspace(), folder).shell("""
                mv modules/m ../m && cd ../m && git init -q && git add .
                git -c user.name=a -c user.email=a@example.com commit -qm one && git tag v1""");
        write("modules.yaml", "modules: {m: {git: 'file://" + folder.resolve("m") + "', version: v1}}");
        suil(0, "install");

        assertThat(suil(3, "validate")).contains("main.yaml:1:12", "only the workspace's own data can use '!ENV'");

        write("modules.yaml", "");
        module("m", "vars: {token: !ENV TOKEN}");
        assertThat(suil(3, "validate")).contains("module.yaml:1:15", "only the workspace's own data");
    }

    private String with(String name, String value, int exit, String arguments) {
        SuilCommand.Result result =
                SuilCommand.in(workspace(), folder).with(name, value).line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all().replaceAll("\\s+", " ");
    }
}
