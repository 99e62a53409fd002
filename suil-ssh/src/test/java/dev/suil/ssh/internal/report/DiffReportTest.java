package dev.suil.ssh.internal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.diff.Difference;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.plan.Step;
import dev.suil.ssh.report.Diffs;
import dev.suil.ssh.report.Report;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a reviewer sees of everyday commits to a workspace with ready modules. */
final class DiffReportTest extends TwoRevisions {

    private static final String KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B ann@laptop";
    private static final String ROLE =
            "modules: [base, nginx]\nnginx: {sites: {www.example.com: {proxy: '127.0.0.1:8080'}}}";

    @BeforeEach
    void workspace() throws IOException {
        both("data/common.yaml", "edition: 2\nlookups: workspace");
        both("data/roles/web.yaml", ROLE);
        both("data/nodes/web-01.yaml", "role: web");
    }

    @Test
    void newNodeIsOneRowWithItsOwnValuesBesideItsEffectOnOthers() throws IOException {
        both("data/nodes/lb.yaml", "role: lb");
        both(
                "data/roles/lb.yaml",
                "modules: [m]\nm: {webs: !LOOKUP {field: deployment.ssh_host, role: web, optional: yes}}");
        both("modules/m/module.yaml", "resources: [{file: /etc/webs, content: \"{{ webs | join(' ') }}\\n\"}]");
        write(
                "new",
                "data/nodes/web-02.yaml",
                "role: web\ndeployment: {ssh_host: 192.0.2.2}\nsshd: {settings: {PermitRootLogin: yes}}");

        String markdown = report().markdown();

        assertThat(markdown.lines()).as(markdown).hasSizeLessThanOrEqualTo(40);
        assertThat(markdown)
                .contains(
                        "`+ node web-02, role web: hardening, ",
                        "sshd.settings.PermitRootLogin yes",
                        "`~ file /etc/webs`",
                        "192.0.2.2")
                .containsPattern("\\d+ steps with \\d+ risks and \\d+ changes of access")
                .doesNotContain("sysctl", "deletes configuration files", "ssh_port");
    }

    @Test
    void newSettingsOfSshdAreLinesInItsFile() throws IOException {
        write("new", "data/modules/sshd.yaml", "sshd: {users: [deploy], groups: [ops, dev]}");

        String text = report().text();

        assertThat(text.lines()).as(text).hasSizeLessThanOrEqualTo(25);
        assertThat(text)
                .contains(
                        "sshd AllowGroups: not set -> ops dev\n",
                        "      +AllowGroups ops dev\n",
                        "+Match User deploy",
                        "checks of the module not shown")
                .doesNotContain("compare", "other questions");
    }

    @Test
    void settingThatDependsOnTheHostIsARowAndAScriptIsNot() throws IOException {
        write("new", "data/modules/hardening.yaml", "hardening: {sysctl: {vm.swappiness: 10}}");
        write("new", "data/modules/fail2ban.yaml", "fail2ban: {settings: {bantime: 1h}}");

        assertThat(report().text())
                .contains("? sysctl vm.swappiness", "value 10", "+bantime = 1h")
                .containsOnlyOnce("the answers are not saved")
                .doesNotContain("declared=", "how facts");
    }

    @Test
    void newColleagueIsAUserAndAKey() throws IOException {
        write("new", "data/modules/users.yaml", "users: {accounts: {ann: {sudo: yes, keys: ['" + KEY + "']}}}");

        assertThat(report().text())
                .startsWith("Access on web-01\n  + ann logs in with 1 key, with sudo: ALL=(ALL:ALL) NOPASSWD: ALL\n\n")
                .contains("+ user ann", "+ authorized_key ann  key ssh-ed25519 ...mN6nWQ0B ann@laptop")
                .doesNotContain("Risks", "facts.", "own-sudo", "give ann the home back");
    }

    @Test
    void portThatOpensLeadsTheReportAndNodesWithOtherListsShareTheRow() throws IOException {
        both(
                "modules/m/module.yaml",
                "resources: [{firewall: metrics, ports: [9100], from: ['{{ own }}', '{{ other }}']}]");
        both("data/roles/web.yaml", "modules: [m]");
        both("data/nodes/web-01.yaml", "role: web\nm: {own: 192.0.2.1}");
        both("data/nodes/web-02.yaml", "role: web\nm: {own: 192.0.2.2}");
        write("old", "data/modules/m.yaml", "m: {other: 192.0.2.90}");
        write("new", "data/modules/m.yaml", "m: {other: 0.0.0.0/0}");

        assertThat(report().text())
                .startsWith("Access on web-01, web-02\n  + port 9100 opens to 0.0.0.0/0, instead of 192.0.2.90\n\n")
                .containsOnlyOnce("~ firewall metrics  from: +0.0.0.0/0 -192.0.2.90");
    }

    @Test
    void newFileShowsTheLinesOfItsSourceOnlyIfTheCommitHasThem() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        both("modules/m/files/vimrc", "syntax on");
        write("old", "modules/m/module.yaml", "resources: []");
        write("new", "modules/m/module.yaml", "resources: [{file: /a, source: vimrc}, {file: /b, source: profile}]");
        write("new", "modules/m/files/profile", "umask 0");

        assertThat(report().text())
                .contains("+ file /a  1 line, from files/vimrc", "+umask 0")
                .doesNotContain("syntax on");
    }

    @Test
    void sudoRuleThatMovesToAnotherFileIsNoNewAccess() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        String files =
                "resources: [{file: /etc/sudoers.d/%s, content: \"ann ALL=ALL\\n\"}, {file: /etc/sudoers.d/%s, content: \"%s\\n\"}]";
        write("old", "modules/m/module.yaml", files.formatted("a", "b", "# none"));
        write("new", "modules/m/module.yaml", files.formatted("b", "a", "bob ALL=ALL"));

        assertThat(report().text()).startsWith("Access on web-01\n  + sudo rule: bob ALL=ALL\n\n");
    }

    @Test
    void foldOfNodesNamesTheirEnvironmentsOrElseTheirRoles() throws IOException {
        for (int node = 2; node <= 7; node++) {
            both(
                    "data/nodes/web-0" + node + ".yaml",
                    "role: web\nlabels: {env: " + (node < 4 ? "staging" : "prod") + "}");
        }
        both("data/nodes/web-01.yaml", "role: db\nlabels: {env: prod}");
        both("data/roles/db.yaml", "modules: [m]");
        both("data/roles/web.yaml", "modules: [m]");
        write("old", "modules/m/module.yaml", "resources: [{user: ann}]");
        write("new", "modules/m/module.yaml", "resources: [{user: ann, groups: sudo}]");

        assertThat(report().text()).startsWith("Access on 7 nodes: 6 of role web, 1 of role db\n");

        both("data/common.yaml", "edition: 2\nenvironment_label: env");
        assertThat(report().text()).startsWith("Access on 7 nodes: 5 in prod, 2 in staging\n");
    }

    @Test
    void plainPasswordIsNamedFirstAndHiddenUnderAnyName() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        both(
                "modules/m/module.yaml",
                "resources: [{file: /etc/m, content: 'login={{ db_password }}'}, {command: 'true', triggers: ['{{ db_password }}']}]");
        write("old", "data/modules/m.yaml", "m: {db_password: old-one1}");
        write("new", "data/modules/m.yaml", "m: {db_password: new-one2}");

        assertThat(report().text())
                .startsWith("Risks on web-01\n  m: unencrypted password in m.db_password (data/modules/m.yaml:1)");
        assertThat(report().withDiffs(Diffs.FULL).text())
                .contains("+login=[unencrypted]")
                .doesNotContain("-one", "***");
    }

    @Test
    void passwordInACommentIsHiddenButNoRisk() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        both("modules/m/module.yaml", "resources: [{file: /etc/m, source: m}]");
        write("old", "modules/m/files/m", "port = 1");

        write("new", "modules/m/files/m", "port = 1\n#password = supersecret");
        assertThat(report().text()).contains("+#password = [unencrypted]").doesNotContain("Risks");

        write("new", "modules/m/files/m", "port = 1\npassword = supersecret");
        assertThat(report().text()).startsWith("Risks on web-01\n  m: unencrypted password in file /etc/m");
    }

    @Test
    void removalSaysIfItNeedsPruning() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        write("old", "modules/m/module.yaml", "resources: [{user: bob}, {postgresql_database: shop}]");
        write("new", "modules/m/module.yaml", "resources: []");

        assertThat(report().text()).contains("- bob no longer logs in\n").doesNotContain("--prune");

        both("data/common.yaml", "edition: 2\ndeployment: {workspace: shop, prune: no}");
        assertThat(report().text())
                .contains("- bob no longer logs in (with --prune)", "goes with --prune")
                .doesNotContain("- postgresql_database");

        both("data/common.yaml", "edition: 2\ndeployment: {workspace: shop, prune: yes}");
        assertThat(report().text()).contains("- bob no longer logs in\n").doesNotContain("--prune");
    }

    @Test
    void firstNodeOfANewRoleShowsOnlyTheItemsThatTheCommitAdds() throws IOException {
        both("modules/known/module.yaml", "resources: [{file: /etc/known, content: old}]");
        write(
                "new",
                "modules/fresh/module.yaml",
                "resources: [{file: /etc/fresh, content: typed}, {user: ann, groups: sudo}]");
        write("new", "data/roles/db.yaml", "modules: [base, known, fresh]");
        write("new", "data/nodes/db-01.yaml", "role: db");

        String text = Report.of(diff(), "edit").withDiffs(Diffs.SHORT).text();

        assertThat(text.lines()).as(text).hasSizeLessThanOrEqualTo(25);
        assertThat(text)
                .contains("+ node db-01, role db", "+ file /etc/fresh", "+typed", "+ account ann, in the group sudo")
                .doesNotContain("/etc/known", "sysctl", "maybe");
    }

    @Test
    void firstModuleOfANodeThatExistsShowsItsAccess() throws IOException {
        write("old", "data/roles/web.yaml", "modules: []");
        write(
                "new",
                "data/roles/web.yaml",
                "modules: [users]\nusers: {accounts: {ann: {sudo: yes, keys: ['" + KEY + "']}}}");

        assertThat(report().text()).startsWith("Access on web-01\n  + ann logs in with 1 key, with sudo");
    }

    @Test
    void scriptsOfReadyModulesAreNoUnencryptedPasswords() throws IOException {
        write("old", "data/roles/web.yaml", "modules: []");
        String role = "modules: [base, redis, postgresql, mariadb, nginx]";
        write("new", "data/roles/web.yaml", role);
        assertThat(Report.of(diff(), "edit").text()).doesNotContain("unencrypted password");

        write("new", "data/roles/web.yaml", role + "\nredis: {password: plain-one1}");
        assertThat(Report.of(diff(), "edit").text()).containsOnlyOnce("unencrypted password");
    }

    @Test
    void privateKeyIsARiskUnlessItsFolderIsClosed() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        both(
                "modules/m/files/tls",
                "-----BEGIN PRIVATE KEY-----\n" + "abcd".repeat(16) + "\n-----END PRIVATE KEY-----");
        write("old", "modules/m/module.yaml", "resources: []");
        String items = "resources: [{directory: /srv/tls, mode: '%s'}, {file: /srv/tls/key, source: tls}]";

        write("new", "modules/m/module.yaml", items.formatted("0755"));
        assertThat(report().text()).contains("holds a private key");

        write("new", "modules/m/module.yaml", items.formatted("0700"));
        assertThat(report().text()).doesNotContain("holds a private key");
    }

    @Test
    void replacementInSudoRulesMayChangeAccess() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        write("old", "modules/m/module.yaml", "resources: []");
        String item = "resources: [{replace: %s, match: alice, text: bob}]";

        write("new", "modules/m/module.yaml", item.formatted("/etc/sudoers.d/admins"));
        assertThat(report().text()).startsWith("Access on web-01\n  ? maybe: ~ /etc/sudoers.d/admins\n");

        write("new", "modules/m/module.yaml", item.formatted("/etc/motd"));
        assertThat(report().text()).doesNotContain("Access");
    }

    @Test
    void itemsThatValidateRefusesAreNamedOnlyForNodesThatChange() throws IOException {
        both("data/roles/web.yaml", "modules: [m, n]");
        both("modules/m/module.yaml", "resources: [{file: /etc/a, content: one}]");
        write("old", "modules/n/module.yaml", "resources: [{file: /etc/b, content: two}]");
        write("new", "modules/n/module.yaml", "resources: [{file: /etc/a, content: two}]");

        assertThat(diff().problems()).hasSize(1);
        assertThat(Report.of(diff(), "edit").text())
                .contains("An apply would refuse this", "1 error would stop an apply");
        both("facts/web-01/suil.yaml", "family: debian\nrelease: '12'\ndistribution: debian\narch: x86_64");
        assertThat(Report.of(diff(), "edit").text()).containsOnlyOnce("An apply would refuse this");

        both("modules/n/module.yaml", "resources: [{file: /etc/a, content: two}]");
        assertThat(report().text()).doesNotContain("refuse");
    }

    @Test
    void itemsThatNoHostGetsTogetherAreNotRefused() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        write("old", "modules/m/module.yaml", "resources: []");
        write("new", "modules/m/module.yaml", """
                facts: {kind: {command: cat /etc/kind}}
                resources:
                  - {file: /etc/a, content: one, when: "facts.kind == 'a'"}
                  - {file: /etc/a, content: two, when: "facts.kind != 'a'"}""");

        assertThat(report().text()).contains("? file /etc/a").doesNotContain("refuse");
    }

    @Test
    void rebootIsARiskOnlyIfTheCommitCausesIt() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        String files = "resources: [{file: /etc/a, content: %s, notify: reboot}, {file: /etc/b, content: %s}]";
        write("old", "modules/m/module.yaml", files.formatted("old", "old"));

        write("new", "modules/m/module.yaml", files.formatted("new", "old"));
        assertThat(report().text()).startsWith("Risks on web-01\n").contains("the host reboots");

        write("new", "modules/m/module.yaml", files.formatted("old", "new"));
        assertThat(report().text()).doesNotContain("Risks", "reboot");
    }

    @Test
    void folderThatOnlyGetsOrLosesSyncKeepsItsFiles() throws IOException {
        both("data/roles/web.yaml", "modules: [m]");
        both("modules/m/files/site/index.html", "welcome");
        both("modules/m/files/site/css/main.css", "body {}");
        for (boolean sync : List.of(true, false)) {
            String folder = "resources: [{directory: /srv/www, source: site, sync: %s}]";
            write("old", "modules/m/module.yaml", folder.formatted(!sync));
            write("new", "modules/m/module.yaml", folder.formatted(sync));

            assertThat(report().text()).doesNotContain("Removals", "- file", "+ file", " new", " removed");
        }
    }

    /** The usual report. That with all diffs must have a row for each difference, and both must have each risk. */
    private Report report() {
        WorkspaceDiff diff = diff();
        assertThat(diff.problems()).isEmpty();
        Report report = Report.of(diff, "edit").withWorkspace(folder.resolve("new"));
        String full = report.text();
        String usual = report.withDiffs(Diffs.SHORT).text();
        for (Difference one : diff.differences()) {
            assertThat(full).containsPattern("(?m)^ +([-+~>?] )?" + Pattern.quote(one.subject()));
            boolean inherited = one.nodes().equals(List.of("web-02"));
            if (!inherited && (one.risk().isPresent() || one.kind() == Step.Kind.REMOVE)) {
                assertThat(usual).contains(one.subject().split(" ", 2)[1]);
            }
        }
        return report.withDiffs(Diffs.SHORT);
    }
}
