package dev.suil.cli.documents;

import static dev.suil.cli.documents.CookbookFleet.LB;
import static dev.suil.cli.documents.CookbookFleet.ONE;
import static dev.suil.cli.documents.CookbookFleet.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Follows each recipe in {@code docs/cookbook.md} in a new workspace, and checks the result on the hosts. */
@Tag(Tier.SUBJECT)
@Tag(Subject.DOCUMENTS)
@Needs(
        hosts = {"web-01", "web-02", "web-03", "lb-01"},
        programs = {"ansible", "curl", "git", "jq", "openssl"})
final class RealNodesCookbookTest {

    private static final String SPARE = "web-03.example.com";

    private final RealNodes nodes = RealNodes.of(LB, ONE, TWO, SPARE);

    @TempDir
    Path home;

    private CookbookFleet fleet;

    @BeforeEach
    void applyTheFleet() throws IOException {
        String spare = nodes.host(SPARE).address();
        fleet = CookbookFleet.in(home, nodes).with(Map.of("192.0.2.13", spare, "192.0.2.21", spare));
    }

    @Test
    void addedHostGetsRequests() throws IOException {
        nodes.reset(SPARE);

        fleet.follow("Add a host");

        fleet.awaitServers(ONE + " UP", TWO + " UP", SPARE + " UP");
        assertThat(greeting(SPARE)).isEqualTo("Hello");
        assertThat(sh("git ls-files facts")).contains(SPARE);
    }

    @Test
    void renamedHostKeepsItsHistory() throws IOException {
        fleet.follow("Rename a host");

        fleet.awaitServers("shop-02.example.com UP", ONE + " UP");
        assertThat(sh("suil history --node shop-02.example.com -v")).contains("nginx-light");
    }

    @Test
    void retiredHostLeavesTheBalancerAndKeepsRunning() throws IOException {
        fleet.follow("Retire a host");

        fleet.awaitServers(ONE + " UP");
        assertThat(greeting(TWO)).isEqualTo("Hello");
    }

    @Test
    void cronJobsFollowTheirModuleAndLeaveWithIt() throws IOException {
        fleet.follow("Remove or rename a cron job");
        assertThat(nodes.shell(TWO, "ls /etc/cron.d")).contains("tidy").doesNotContain("cleanup", "report");

        fleet.follow("Take a module out");
        assertThat(nodes.shell(TWO, "ls /etc/cron.d")).doesNotContain("tidy");
        assertThat(greeting(TWO)).isEqualTo("Hello");
    }

    @Test
    void builtSiteHasOnlyTheFilesOfTheLastBuild() throws IOException {
        fleet.follow("Release a built site");

        assertThat(nodes.shell(TWO, "ls -A /var/www/site").lines()).containsExactly("app-2.js", "index.html");
        assertThat(nodes.shell(TWO, "cat /var/www/site/index.html")).contains("app-2.js");
    }

    @Test
    void hostsFollowTheInventoryUnlessItIsEmpty() throws IOException {
        sh("sed -i /" + SPARE + "/d ~/known_hosts");

        fleet.follow("Take hosts from Terraform");
        fleet.awaitServers(ONE + " UP", TWO + " UP", SPARE + " UP");

        fleet.follow("Take hosts from a cloud");
        fleet.awaitServers(ONE + " UP", TWO + " UP", "web-04.example.com UP");

        for (String empty : List.of("", "{}", "{\"hosts\": {\"value\": {}}}")) {
            sh("echo '" + empty + "' >hosts.json; ! sh write-nodes.sh");
            assertThat(sh("ls data/nodes")).contains("web-04");
        }
    }

    @Test
    void spareHostGetsTheNodeAndLeavesItsFacts() throws IOException {
        String own = "cat $(find facts -type f ! -path 'facts/.set/*' | sort)";
        String facts = sh(own);

        fleet.with(Map.of("192.0.2.99", nodes.host(SPARE).address())).follow("Try a change on a spare host");

        assertThat(greeting(SPARE)).isEqualTo("Hello");
        assertThat(sh(own)).isEqualTo(facts).contains(nodes.host(ONE).address());
        assertThat(sh("cat $(find facts/.set/" + ONE + " -type f)"))
                .contains(nodes.host(SPARE).address());
    }

    @Test
    void onlyTheCanaryChanges() throws IOException {
        fleet.follow("Start with a few hosts");

        assertThat(List.of(greeting(ONE), greeting(TWO))).containsExactly("Welcome", "Hello");
    }

    @Test
    void badChangeStopsAtTheFirstHostAndGoodChangeDrainsEachHost() throws IOException {
        fleet.follow("Roll out with a health check");
        fleet.awaitServers(ONE + " UP", TWO + " UP");
        assertThat(List.of(greeting(ONE), greeting(LB))).containsOnly("Hello");

        fleet.follow("Finish a failed rollout");
        fleet.awaitServers(ONE + " UP", TWO + " UP");

        fleet.follow("Drain from a load balancer");
        assertThat(greeting(LB)).isEqualTo("Welcome");
        assertThat(nodes.shell(LB, "journalctl --sync; journalctl -u haproxy | grep maintenance"))
                .containsSubsequence(ONE + " is going DOWN", ONE + " is UP", TWO + " is going DOWN", TWO + " is UP");
    }

    @Test
    void releaseMigratesOnOneHostAndABrokenOneIsTakenBack() throws IOException {
        for (String host : List.of(ONE, TWO)) {
            nodes.copy(host, Path.of("src/test/resources/nodes/release/releases.sh"), "/root/releases.sh");
            nodes.shell(host, "sh /root/releases.sh");
        }
        fleet.follow("Drain from a load balancer");

        fleet.with(Map.of(
                        "repository: https://git.example.com/shop.git", "url: file:///srv/shop-{version}.tar.gz",
                        "bin/shop ", "./run "))
                .follow("Release an application");

        fleet.awaitServers(ONE + " UP", TWO + " UP");
        assertThat(greeting(LB)).isEqualTo("v2");
        assertThat(nodes.shell(ONE, "cat /var/lib/app/shop/log")).containsOnlyOnce("migrate v2");
        assertThat(nodes.shell(TWO, "cat /var/lib/app/shop/log")).doesNotContain("migrate");

        fleet.follow("Rename an application");
        fleet.awaitServers(ONE + " UP", TWO + " UP");
        assertThat(greeting(LB)).isEqualTo("v2");
        assertThat(nodes.shell(ONE, "cat /var/lib/app/store/log")).contains("migrate v1");
        assertThat(nodes.shell(ONE, "ls /etc/systemd/system"))
                .contains("store.service")
                .doesNotContain("shop");
    }

    @Test
    void serviceThatAJobStopsComesBackOrIsNamed() throws IOException {
        String started = "systemctl show -p InvocationID nginx";
        String before = nodes.shell(ONE, started);

        fleet.follow("Stop a service, work, start it");
        assertThat(nodes.shell(ONE, "tar -tzf /var/backups/www.tar.gz")).contains("www/html");
        assertThat(nodes.shell(ONE, started)).isNotEqualTo(before);
        assertThat(greeting(ONE)).isEqualTo("Hello");

        String failing = "! suil apply --node " + ONE + " --job snapshot --confirm";
        nodes.shell(ONE, "cd /var/backups && rm www.tar.gz && mkdir www.tar.gz");
        assertThat(sh(failing)).contains("Is a directory", "restart nginx");
        assertThat(greeting(ONE)).isEqualTo("Hello");

        sh("sed -i '/command: tar/a\\    notify: restart nginx' modules/snapshot/module.yaml");
        assertThat(sh(failing)).contains("pending", "'restart nginx' did not run");
        assertThat(nodes.shell(ONE, "systemctl is-active nginx || :")).isEqualTo("inactive");

        sh("suil apply --role web --confirm");
        assertThat(greeting(ONE)).isEqualTo("Hello");
    }

    @Test
    void upgradeRebootsOnlyTheHostThatNeedsIt() throws IOException {
        nodes.shell(ONE, """
                mkdir -p /tmp/old/DEBIAN && cd /tmp/old/DEBIAN
                printf 'Package: tree\\nVersion: 0.1\\nArchitecture: all\\nMaintainer: Bob\\nDescription: old\\n' >control
                printf '#!/bin/sh\\ntouch /run/reboot-required\\n' >postrm && chmod 755 . postrm
                dpkg-deb --build /tmp/old && dpkg -i /tmp/old.deb && touch /run/same-boot
                """);
        nodes.shell(TWO, "touch /run/same-boot");

        fleet.follow("Upgrade and reboot");

        assertThat(nodes.shell(ONE, "tree --version; ls /run"))
                .contains("tree v")
                .doesNotContain("same-boot");
        assertThat(nodes.shell(TWO, "ls /run")).contains("same-boot");
        fleet.awaitServers(ONE + " UP", TWO + " UP");
    }

    @Test
    void serversPresentTheNewCertificate() throws IOException {
        createAgeKey();
        fleet.follow("Rotate a certificate");

        for (String name : List.of("old-shop", "new-shop")) {
            sh("openssl req -x509 -newkey ed25519 -nodes -keyout ~/shop.key -out ~/shop.crt -subj /CN=" + name);

            assertThat(fleet.follow("Install the new certificate")).doesNotContain(sh("sed -n 2p ~/shop.key"));

            for (String host : List.of(ONE, TWO)) {
                String connect = "openssl s_client -connect 127.0.0.1:443 || true";
                RealNodes.await(name, () -> nodes.shell(host, connect).contains(name));
            }
        }
    }

    @Test
    void databaseAcceptsOnlyTheNewPasswordOfItsClients() throws IOException {
        createAgeKey();
        fleet.follow("Rotate a database password");
        fleet.follow("Set a new password");
        String old = nodes.shell(ONE, "cat /etc/shop-db.env");

        assertThat(fleet.with(Map.of(
                                "$ suil apply --role db --confirm",
                                "$ suil apply --role db --dry-run\n$ suil apply --role db --confirm"))
                        .follow("Set a new password"))
                .contains("shop: password: another -> as declared");

        String login = " psql -h 127.0.0.1 -U shop -tAc 'SELECT current_user' postgres || true";
        assertThat(nodes.shell(SPARE, old + login)).contains("password authentication failed");
        assertThat(nodes.shell(SPARE, nodes.shell(TWO, "cat /etc/shop-db.env") + login))
                .isEqualTo("shop");
    }

    @Test
    void newAgeKeyReplacesTheOldOneAndChangesNoHost() throws IOException {
        encryptTheGreeting();

        fleet.follow("Rotate an age key");

        sh("suil apply --all --dry-run --detailed-exit-code");
        assertThat(sh("! SUIL_AGE_KEY_FILE=~/.config/suil/old.txt suil secrets check"))
                .contains("secret.wrong-key");
    }

    @Test
    void settingIsFoundInTheDataAndOnTheHosts() throws IOException {
        sh("echo 'web: {port: 8080}' >>data/nodes/" + TWO + ".yaml");

        assertThat(fleet.follow("Find which hosts have a setting"))
                .containsSubsequence(TWO, "8080", "data/roles/web.yaml:4", TWO, "listen 80;");
    }

    @Test
    void historyShowsAnApplyByAColleague() throws IOException {
        SuilCommand colleague = cloned("colleague");
        String commit = sh(colleague, "sed -i s/Hello/Hi/ data/roles/web.yaml; git commit -qam Hi; git rev-parse HEAD");
        sh(colleague, "suil apply --role web --confirm");

        assertThat(fleet.follow("See what changed last Tuesday"))
                .containsSubsequence(commit.substring(0, 7), "/etc/nginx/sites-available/default");
    }

    @Test
    void nightlyJobReportsOnlyDrift() throws IOException {
        SuilCommand night = cloned("hosts");
        fleet.follow("Report drift at night");
        sh("git add . && git commit -m Drift && git -C ~/hosts pull");
        String crontab = fleet.page().section("Report drift at night").code("crontab");
        nodes.shell(LB, "echo '" + crontab + "' | crontab -n -");
        String job =
                crontab.split(" ", 6)[5].replace("/srv/hosts", night.folder().toString());
        assertThat(sh(job)).isEmpty();

        nodes.shell(TWO, "echo '# by hand' >>/etc/nginx/sites-available/default");
        SuilCommand.Result drift = night.shell(job);
        assertThat(drift.exit()).isEqualTo(4);
        assertThat(drift.out()).contains(TWO, "-# by hand");

        nodes.script("cut", ONE, "reset");
        try {
            SuilCommand.Result down = night.shell(job);
            assertThat(down.exit()).isEqualTo(1);
            assertThat(down.out()).contains(ONE, "-# by hand");
        } finally {
            nodes.script("heal", ONE);
        }
    }

    @Test
    void userCanApplyWithTheirOwnKeysUntilRemoved() throws IOException {
        encryptTheGreeting();
        sh("ssh-keygen -t ed25519 -N '' -C ann -f ~/ann.ssh; umask 077; suil keygen >~/ann.age");
        fleet = fleet.with(
                Map.of("ANNS_SSH_KEY", sh("cat ~/ann.ssh.pub"), "ANNS_AGE_KEY", sh("grep -o 'age1.*' ~/ann.age")));
        sh("sed \"s/User deploy/User ann/; s,IdentityFile.*,IdentityFile $HOME/ann.ssh,\" ~/ssh_config >~/ann.config");
        String asAnn = " --all --set deployment.ssh_config_file=" + home.resolve("ann.config");

        // This host had her before suil, with a key that the data never names, and a job that runs.
        nodes.shell(TWO, """
                useradd -m -G sudo ann; install -d -o ann ~ann/.ssh; cp ~deploy/.ssh/authorized_keys ~ann/.ssh/authorized_keys2
                systemd-run -q --scope --uid ann setsid -f sleep infinity >/dev/null 2>&1""");

        fleet.follow("Give each person their own keys");

        SuilCommand ann =
                cloned("ann").with("SUIL_AGE_KEY_FILE", home.resolve("ann.age").toString());
        nodes.shell(ONE, "rm /etc/nginx/sites-available/default; systemctl stop nginx");
        sh(ann, "suil apply --confirm" + asAnn);
        assertThat(greeting(ONE)).isEqualTo("Classified");

        fleet.follow("Remove a person");

        for (String host : List.of(ONE, TWO)) {
            assertThat(nodes.shell(host, "cat /etc/passwd /etc/group /etc/sudoers.d/*; pgrep -ax sleep || :"))
                    .doesNotContain("ann", "infinity");
        }
        assertThat(sh(ann, "git pull; ! suil secrets check")).contains("secret.wrong-key");
    }

    @Test
    void githubAppliesThePlanInAnotherJob() throws IOException {
        JsonNode jobs = pipeline("In GitHub").path("jobs");

        planAndApply(
                Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", "plan.md"),
                jobs.path("plan").findValues("run"),
                jobs.path("plan").findValues("path"),
                jobs.path("apply").findValues("run"));
    }

    @Test
    void gitlabAppliesThePlanInAnotherJob() throws IOException {
        JsonNode jobs = pipeline("In GitLab");

        planAndApply(
                Map.of("GITLAB_CI", "true"),
                jobs.at("/plan/script"),
                jobs.at("/plan/artifacts/paths"),
                jobs.at("/apply/script"));
    }

    @Test
    void lockOutEndsWithAnotherAccountOrAtTheConsole() throws IOException {
        FollowedPage page = FollowedPage.of(Path.of("../docs/reference/lock-outs.md"));

        allowOnly("root");
        page.section("Use another account").follow(fleet.suil(), true);
        sh("suil exec --role web true");

        allowOnly("games");
        assertThat(nodes.shell(ONE, "set -e\n" + page.section("Use the console").code("sh")))
                .contains("not listed in AllowUsers");
        sh("suil exec --role web true");
    }

    @Test
    void ansibleWorksOnTheSameHosts() throws IOException {
        FollowedPage page = FollowedPage.of(Path.of("../docs/reference/cli.md"))
                .section("An inventory for Ansible")
                .with(Map.of("/path/to/workspace", fleet.suil().folder().toString()));
        SuilCommand suil = fleet.suil().with(Map.of("LC_ALL", "C.UTF-8", "ANSIBLE_SSH_ARGS", "-o ControlMaster=no"));

        assertThat(page.follow(suil, true)).contains("@web:", ONE + " | CHANGED", TWO + " | CHANGED", "uid=0");
    }

    @Test
    void hostJournalHasTheDocumentedLine() throws IOException {
        nodes.shell(ONE, "systemctl stop nginx");
        commitWelcome();
        sh("suil apply --role web --confirm");

        String line = FollowedPage.of(Path.of("../docs/reference/hosts.md"))
                .with(Map.of("by ann", "by " + sh("id -un"), "3f1c9a7", sh("git rev-parse --short=7 HEAD")))
                .code("text");
        assertThat(nodes.shell(ONE, "journalctl --sync; journalctl -t suil").replaceAll("\\[\\d+]", ""))
                .contains(line.strip());
    }

    private void allowOnly(String user) throws IOException {
        // reset-failed, because systemd refuses many restarts in a few seconds
        nodes.shell(
                ONE,
                "echo AllowUsers " + user
                        + " >/etc/ssh/sshd_config.d/users.conf; systemctl reset-failed ssh; systemctl restart ssh");
        assertThat(fleet.suil().shell("suil exec --role web true").exit()).isEqualTo(1);
    }

    private JsonNode pipeline(String heading) throws IOException {
        String yaml = FollowedPage.of(Path.of("../docs/ci.md")).section(heading).code("yaml");
        return new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
    }

    /** Runs the steps of two jobs, each in its own clone. They share only the artifacts. */
    private void planAndApply(
            Map<String, String> variables,
            Iterable<JsonNode> plan,
            Iterable<JsonNode> artifacts,
            Iterable<JsonNode> apply)
            throws IOException {
        commitWelcome();
        SuilCommand first = cloned("plan").with(variables);
        for (JsonNode step : plan) {
            sh(first, step.asText());
        }
        assertThat(sh(first, "cat plan.md")).startsWith("### Plan").contains("Welcome");
        assertThat(greeting(TWO)).isEqualTo("Hello");

        SuilCommand second = cloned("apply").with(variables);
        for (JsonNode file : artifacts) {
            Files.copy(first.folder().resolve(file.asText()), second.folder().resolve(file.asText()));
        }
        for (JsonNode step : apply) {
            sh(second, step.asText());
        }
        assertThat(greeting(TWO)).isEqualTo("Welcome");
    }

    private void commitWelcome() throws IOException {
        sh("sed -i s/Hello/Welcome/ data/roles/web.yaml && git commit -am Welcome");
    }

    private void createAgeKey() throws IOException {
        FollowedPage.of(Path.of("../docs/reference/secrets.md")).section("Keys").follow(fleet.suil(), false);
    }

    private void encryptTheGreeting() throws IOException {
        createAgeKey();
        sh("sed -i '/file: .*sites-available/a\\    mode: \"0600\"' modules/web/module.yaml");
        sh("sed -i 's,Hello," + fleet.suil().run("encrypt", "Classified").out().strip() + ",' data/roles/web.yaml");
        sh("suil apply --role web --confirm");
    }

    private SuilCommand cloned(String folder) throws IOException {
        sh("git clone . ~/" + folder);
        return SuilCommand.in(home.resolve(folder), home);
    }

    private String greeting(String host) throws IOException {
        return sh("curl -fsS " + nodes.host(host).address());
    }

    private String sh(String script) throws IOException {
        return sh(fleet.suil(), script);
    }

    private static String sh(SuilCommand suil, String script) throws IOException {
        SuilCommand.Result result = suil.shell(script);
        assertThat(result.exit()).as("%s\n%s", script, result.all()).isZero();
        return result.all().strip();
    }
}
