package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.laws.JsonRun;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Access that a host had before suil leaves the data. ssh, su and sudo are the judges. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(hosts = "web-01")
final class RealNodesFoundAccessTest extends InheritedHost {

    private static final String ADOPT = "adopt_access: yes";

    @BeforeEach
    void inheritLee() {
        nodes.reset(HOST);
        person("lee", "sudo");
        nodes.shell(HOST, "echo 'lee ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/lee; chmod 440 /etc/sudoers.d/lee");
    }

    private void declareLee() throws IOException {
        resources(
                "{user: lee, groups: [sudo], password: '" + hash() + "'}",
                "{authorized_key: lee, key: '" + key("lee") + "'}",
                "{file: /etc/sudoers.d/lee, content: \"lee ALL=(ALL) NOPASSWD: ALL\\n\", mode: '0440'}");
        assertThat(apply().all("resource_planned")).isEmpty();
    }

    private void leeHasAccess(boolean has) {
        assertThat(logsIn("lee", "lee")).as("key").isEqualTo(has);
        assertThat(hasPassword("lee")).as("password").isEqualTo(has);
        assertThat(maySudo("lee")).as("sudo").isEqualTo(has);
    }

    @Test
    void adoptedAccessEndsWithConsentAndTheAccountStays() throws IOException {
        deployment("prune: reviewed", ADOPT);
        declareLee();
        resources();

        apply(1, "");
        leeHasAccess(true);
        JsonRun pruned = apply(0, "--prune");

        leeHasAccess(false);
        assertThat(open(pruned)).isEmpty();
        assertThat(nodes.shell(HOST, "getent passwd lee | cut -d : -f 5-")).isEqualTo(":/home/lee:/bin/sh");
        assertThat(site.apply("--all").all()).contains("nothing to do").doesNotContain("lee");
        declareLeeAgain();
    }

    private void declareLeeAgain() throws IOException {
        resources("{user: lee, groups: [sudo]}", "{authorized_key: lee, key: '" + key("lee") + "'}");
        apply();
        assertThat(logsIn("lee", "lee")).isTrue();
        assertThat(maySudo("lee")).isTrue();
    }

    @Test
    void withoutAdoptionItStaysAndEachItemOfTheAdviceEndsItsPart() throws IOException {
        deployment("prune: yes", "adopt_access: no");
        declareLee();
        resources();

        String text = site.apply("--all", "--prune").all();
        Map<String, String> open = open(apply(0, "--prune-anyway '*'"));

        leeHasAccess(true);
        assertThat(text).contains("adopt_access", "absent").doesNotContain("--prune");
        JsonRun.of(site.suil(), "suil apply --all --dry-run --detailed-exit-code")
                .exits(0);
        assertThat(open.remove("user lee")).contains("a password, the keys in /home/lee/.ssh/authorized_keys");
        assertThat(open).hasSize(4).allSatisfy((name, why) -> assertThat(why).contains("adopt_access: no"));
        resources(open.values().stream().map(InheritedHost::advice).toArray(String[]::new));
        apply();
        leeHasAccess(false);
    }

    @Test
    void leftoverFromBeforeTheAdoptionNeedsConsent() throws IOException {
        deployment("prune: yes", "adopt_access: no");
        declareLee();
        resources();
        apply();
        deployment("prune: yes", ADOPT);

        JsonRun.of(site.suil(), "suil apply --all --dry-run --detailed-exit-code")
                .exits(4);
        apply(1, "");
        JsonRun refused = apply(1, "");

        leeHasAccess(true);
        JsonRun.of(site.suil(), refused.advice("--prune")).exits(0);
        leeHasAccess(false);
    }

    @Test
    void leftoverFromAfterTheKeyGoesWithALaterPrune() throws IOException {
        declareLee();
        deployment("prune: no", ADOPT);
        resources();
        apply();
        leeHasAccess(true);

        apply(0, "--prune");

        leeHasAccess(false);
    }

    @Test
    void accessOfAModuleThatLeavesEndsWithoutAnyKey() throws IOException {
        deployment();
        resources(
                "{authorized_key: lee, key: ['" + key("lee") + "', '" + key("new") + "']}",
                "{file: /etc/sudoers.d/lee, mode: '0440',"
                        + " content: \"lee ALL=(ALL) NOPASSWD: ALL\\nbin ALL=(ALL) ALL\\n\"}");
        apply();
        site.file("data/roles/server.yaml", "modules: []\n");

        apply();

        assertThat(logsIn("lee", "new")).isFalse();
        assertThat(maySudo("bin")).isFalse();
        assertThat(logsIn("lee", "lee")).isFalse();
        assertThat(nodes.shell(HOST, "ls /etc/sudoers.d")).doesNotContain("lee");
    }

    @Test
    void runWithOneModuleEndsTheAccessOfThatModuleOnly() throws IOException {
        deployment();
        site.file("data/roles/server.yaml", "modules: [own, other]\n")
                .file("modules/other/module.yaml", "resources: [{authorized_key: lee, key: '" + key("new") + "'}]\n");
        resources("{authorized_key: lee, key: '" + key("lee") + "'}");
        apply();
        site.file("modules/other/module.yaml", "resources: []\n");
        resources();

        apply(0, "--module own");

        assertThat(logsIn("lee", "lee")).isFalse();
        assertThat(logsIn("lee", "new")).isTrue();
    }

    @Test
    void foundAccountNamesTheWaysThatItKeeps() throws IOException {
        deployment("prune: yes", ADOPT);
        nodes.shell(HOST, """
                mkdir /etc/ssh/keys; echo '%s' >/etc/ssh/keys/lee
                echo 'AuthorizedKeysFile .ssh/authorized_keys /etc/ssh/keys/%%u' >/etc/ssh/sshd_config.d/keys.conf
                systemctl reload ssh; systemd-run -q --scope --uid lee setsid -f sleep infinity >/dev/null 2>&1
                """.formatted(key("second")));
        resources("{user: [lee, www-data]}", "{authorized_key: lee, key: '" + key("lee") + "'}");
        apply();
        resources("{authorized_key: lee, key: '" + key("lee") + "'}");
        assertThat(open(apply()).get("user lee"))
                .contains("take out authorized_key lee")
                .doesNotContain("absent");
        resources();

        Map<String, String> open = open(apply());

        assertThat(logsIn("lee", "lee")).isFalse();
        assertThat(logsIn("lee", "second")).isTrue();
        assertThat(open).containsOnlyKeys("user lee");
        assertThat(open.get("user lee"))
                .contains("keeps a password, the keys in /etc/ssh/keys/lee, running processes.");
        resources(advice(open.get("user lee")));
        apply();
        assertThat(logsIn("lee", "second")).isFalse();
        assertThat(nodes.shell(HOST, "useradd next; runuser -u next -- ls /home/lee 2>&1 || :"))
                .contains("denied");
    }

    @Test
    void copyInTheSecondKeyFileGoesWithTheKeyOrIsNamed() throws IOException {
        deployment("prune: yes", "adopt_access: no");
        resources("{authorized_key: lee, key: ['" + key("lee") + "', '" + key("new") + "']}");
        apply();
        nodes.shell(HOST, "cp -p ~lee/.ssh/authorized_keys ~lee/.ssh/authorized_keys2");
        resources("{authorized_key: lee, key: '" + key("lee") + "'}");
        assertThat(site.suil().run("apply", "--all", "--dry-run").all())
                .contains("only in part")
                .doesNotContain("no longer logs in");

        String advice = advice(String.join("", open(apply()).values()));

        assertThat(logsIn("lee", "new")).isTrue();
        deployment("prune: yes", ADOPT);
        resources(advice);
        apply();
        assertThat(logsIn("lee", "new")).isFalse();
        assertThat(logsIn("lee", "lee")).isFalse();
    }

    @Test
    void mainFileKeepsItsFoundLinesAndOtherFilesKeepWhatWasNotDeclared() throws IOException {
        deployment("prune: yes", ADOPT);
        nodes.shell(HOST, """
                echo 'bin ALL=(ALL) ALL' >>/etc/sudoers
                printf '%s\\n' 'Defaults !lecture' 'sys ALL=(ALL) ALL' 'man ALL=(ALL) ALL' \\
                  '# BEGIN team' 'lp ALL=(ALL) ALL' '# END team' >/etc/sudoers.d/team""");
        resources(
                "{line: /etc/sudoers, text: 'bin ALL=(ALL) ALL'}",
                "{line: /etc/sudoers.d/team, text: 'sys ALL=(ALL) ALL'}",
                "{line: /etc/sudoers.d/team, text: 'Defaults !lecture'}",
                "{block: /etc/sudoers.d/team, marker: '# {mark} team', content: 'lp ALL=(ALL) ALL'}");
        assertThat(apply().all("resource_planned")).isEmpty();
        resources();

        Map<String, String> open = open(apply());

        assertThat(nodes.shell(HOST, "cat /etc/sudoers.d/team")).isEqualTo("Defaults !lecture\nman ALL=(ALL) ALL");
        assertThat(maySudo("bin")).isTrue();
        resources(open.values().stream()
                .filter(why -> why.contains("bin ALL"))
                .map(InheritedHost::advice)
                .toArray(String[]::new));
        apply();
        assertThat(maySudo("bin")).isFalse();
    }

    @Test
    void ownLoginIsNotAdopted() throws IOException {
        deployment("prune: yes", ADOPT, "confirm: no");
        String own = nodes.shell(HOST, "cat ~deploy/.ssh/authorized_keys");
        nodes.shell(HOST, """
                usermod -aG sudo deploy; echo 'deploy ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/zz
                echo '%s' >>~deploy/.ssh/authorized_keys""".formatted(key("lee")));
        site.file("modules/own/files/keys", own + "\n" + key("lee") + "\n");
        resources(
                "{user: deploy, groups: [sudo]}",
                "{file: /home/deploy/.ssh/authorized_keys, source: keys}",
                "{file: /etc/sudoers.d/zz, content: \"deploy ALL=(ALL) NOPASSWD: ALL\\n\"}");
        assertThat(apply().all("resource_planned")).isEmpty();
        resources();

        apply(0, "--prune-anyway '*'");

        assertThat(logsIn("deploy", "lee")).isFalse();
        assertThat(nodes.shell(HOST, "id -Gn deploy; cat /etc/sudoers.d/zz")).contains("sudo", "deploy ALL");
        assertThat(open(apply()).values()).isNotEmpty().noneMatch(why -> why.contains("declare"));
    }
}
