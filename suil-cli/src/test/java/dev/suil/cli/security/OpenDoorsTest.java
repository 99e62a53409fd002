package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.git.Repository;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code diff} and {@code validate} say of ports, and of values that would leak or become code. */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class OpenDoorsTest {

    @TempDir
    Path folder;

    private SuilCommand workspace(String name, String role, String resources) throws IOException {
        Path root = folder.resolve(name);
        for (String sub : new String[] {"data/roles", "data/nodes", "modules/m"}) {
            Files.createDirectories(root.resolve(sub));
        }
        Files.writeString(
                root.resolve("data/common.yaml"), "{edition: 2, secret_syntax: yaml, deployment: {prune: yes}}");
        Files.writeString(root.resolve("data/nodes/a.yaml"), "role: web");
        Files.writeString(root.resolve("data/roles/web.yaml"), role);
        Files.writeString(root.resolve("modules/m/module.yaml"), "resources: [" + resources + "]");
        return SuilCommand.in(root, folder);
    }

    private String diff(String role, String old, String now) throws IOException {
        Repository.in(workspace("site", role, old).folder()).commit();
        return workspace("site", role, now).run("diff").all();
    }

    @Test
    void portClosesIfThePolicyLeavesWithIt() throws IOException {
        String port = "{firewall: web, ports: 80}";

        assertThat(diff("modules: [m]", port + ", {firewall: default, policy: drop}", ""))
                .contains("port 80 is no longer open");
        assertThat(diff("modules: [m]", port, "")).contains("firewall web").doesNotContain("no longer open");
    }

    @Test
    void rulesWithoutTheModuleFirewallGetAWarningAlsoBesideRedis() throws IOException {
        String role = "modules: [redis%s]\nfirewall: {open: {web: {ports: [80]}}}";

        assertThat(workspace("bare", role.formatted(""), "").run("validate").all())
                .contains("add 'firewall' to the modules");
        assertThat(workspace("guarded", role.formatted(", firewall"), "")
                        .run("validate")
                        .all())
                .doesNotContain("warning");
    }

    @Test
    void portOfAContainerIsAccess() throws IOException {
        String item =
                "{compose: shop, content: \"services: {web: {image: web, ports: ['8080:80', '127.0.0.1:81:81']}}\"}";

        assertThat(diff("modules: [m]", "", item)).contains("port 8080 opens").doesNotContain("port 81");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            restic | repository: /b, password: x, keep: {%s: 1}         | daily  | daily;id
            restic | repository: /b, password: x, settings: {%s: 1}     | tag    | $(id)
            restic | repository: /b, password: x, paths: ["/srv/%s"]    | a b    | a\\nb
            restic | repository: /b, password: x, schedule: "daily%s"   | ``     | \\nExecStart=/bin/id
            logs   | files: {shop: {paths: [/a.log], reload: "%s"}}     | a@1    | a;id
            """)
    void valueThatWouldBecomeCodeIsRefused(String module, String data, String good, String bad) throws IOException {
        String role = "modules: [" + module + "]\n" + module + ": {" + data + "}";

        SuilCommand.Result accepted =
                workspace("good", role.formatted(good), "").run("validate");
        assertThat(accepted.exit()).as(accepted.all()).isZero();
        assertThat(workspace("bad", role.formatted(bad), "").run("validate").exit())
                .isNotZero();
    }
}
