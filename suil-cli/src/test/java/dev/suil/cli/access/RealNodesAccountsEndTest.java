package dev.suil.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that accounts and keys that leave the data no longer work. An SSH client is the judge. */
@Tag(Tier.SUBJECT)
@Tag(Subject.ACCESS)
@Needs(hosts = "web-01")
final class RealNodesAccountsEndTest {

    private static final String HOST = "web-01.example.com";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void site() {
        nodes.reset(HOST);
        // A newer sshd refuses everyone from an address after a few failed logins.
        nodes.shell(HOST, """
                if sshd -T | grep -qi ^persourcepenalties; then
                  echo 'PerSourcePenalties no' >/etc/ssh/sshd_config.d/tries.conf; systemctl reload ssh
                fi""");
        site = ExampleSite.copy(Path.of("src/test/resources/nodes/ready/empty"), scratch, nodes.host(HOST))
                .file("modules.yaml", "modules: {users: {builtin: true}}\n")
                .file("modules/own/module.yaml", "resources: []\n")
                .file("data/roles/server.yaml", "modules: [own]\n");
        logInAs("deploy");
    }

    @Test
    void accountsBeforeAFullDiskAreRecordedAndClosed() {
        // A home takes a page for each of three files and for the key, so the fifth key does not fit.
        nodes.shell(HOST, "mkdir /srv/homes; mount -t tmpfs -o nr_blocks=19,mode=755 tmpfs /srv/homes");
        List<String> names = List.of("u1", "u2", "u3", "u4", "u5", "u6");
        StringBuilder items = new StringBuilder("resources:\n");
        for (String name : names) {
            items.append("- {user: %s, home: /srv/homes/%<s, shell: /bin/sh}\n".formatted(name))
                    .append("- {authorized_key: %s, key: '%s'}\n".formatted(name, key(name)));
        }
        site.file("modules/own/module.yaml", items.toString());

        assertThat(site.suil().run("apply", "--all", "--confirm").all())
                .containsPattern("No space left.*\n +in authorized_key u5")
                .contains("not reached: user u6, authorized_key u6");

        nodes.shell(HOST, "mount -o remount,nr_blocks=100 /srv/homes");
        apply();
        assertThat(names).allMatch(name -> logsIn(name, name));
        site.file("modules/own/module.yaml", "resources: []\n");
        assertThat(apply("--prune")).doesNotContain("as suil found it");
        assertThat(names).noneMatch(name -> logsIn(name, name));
    }

    @Test
    void deletedPersonCannotLogInUntilDeclaredAgain() {
        String ann = """
                modules: [users]
                users:
                  groups: {team: {}}
                  accounts: {ann: {name: Ann, keys: ["%s"], sudo: yes, groups: [adm, team], password: "%s"}}
                """.formatted(key("ann"), nodes.shell(HOST, "openssl passwd -6 words"));
        site.file("data/roles/server.yaml", ann).apply("--all");
        String uid = nodes.shell(HOST, "id -u ann");
        key("signer");
        key("certified");
        nodes.outside(HOST, "cd " + scratch + "; ssh-keygen -q -s signer -I ann -n ann certified.pub");
        nodes.shell(HOST, """
                echo '%s' >/etc/ssh/signer.pub; echo 'TrustedUserCAKeys /etc/ssh/signer.pub' >/etc/ssh/sshd_config.d/ca.conf
                systemctl reload ssh; loginctl enable-linger ann || { mkdir -p /var/lib/systemd/linger; : >/var/lib/systemd/linger/ann; }
                mkdir -p /var/spool/cron/crontabs; echo '@daily true' >/var/spool/cron/crontabs/ann
                """.formatted(key("signer")));
        ssh(
                "ann",
                "ann",
                "echo mine >notes; echo " + key("own")
                        + " >>.ssh/authorized_keys; setsid -f sleep 999 >/dev/null 2>&1");
        assertThat(logsIn("ann", "own")).isTrue();
        assertThat(logsIn("ann", "certified")).isTrue();

        site.file("data/roles/server.yaml", "modules: [users]\n");
        logInAs("deploy", "  prune: no");
        assertThat(apply()).contains("user ann", "membership of user ann in adm", "gives access");
        assertThat(logsIn("ann", "ann")).isTrue();

        logInAs("deploy");
        assertThat(apply()).contains("- ann no longer logs in");
        assertThat(logsIn("ann", "ann")).isFalse();
        assertThat(logsIn("ann", "own")).isFalse();
        assertThat(logsIn("ann", "certified")).isFalse();
        apply("--prune");
        assertThat(nodes.shell(HOST, """
                id -u ann; id -Gn ann; cat ~ann/notes /var/backups/crontab-ann.*; getent shadow ann | cut -d : -f 2
                pgrep -u ann; getent group team; find /var/spool/cron /var/lib/systemd/linger -name ann""").lines()).containsExactly(uid, "ann", "mine", "@daily true", "!");
        assertThat(settled()).contains("user ann", "a closed account").doesNotContain("of user ann");

        site.file("data/roles/server.yaml", ann).apply("--all");
        assertThat(ssh("ann", "ann", "cat notes; echo words | sudo -S -p \"\" id -u")
                        .lines())
                .containsExactly("mine", "0");
        assertThat(logsIn("ann", "own")).isFalse();
        assertThat(settled()).doesNotContainIgnoringCase("no longer declared");

        site.file(
                "data/roles/server.yaml",
                "modules: [users]\nusers: {accounts: {ann: {absent: yes}}, groups: {team: {absent: yes}}}");
        assertThat(apply()).doesNotContainIgnoringCase("no longer declared");
    }

    @Test
    void personWhoWasAbsentGetsTheOldHomeBack() {
        String ann = "modules: [users]\nusers: {accounts: {ann: {keys: [\"" + key("ann") + "\"], absent: %s}}}\n";
        site.file("data/roles/server.yaml", ann.formatted("no")).apply("--all");
        ssh("ann", "ann", "echo mine >notes");
        site.file("data/roles/server.yaml", ann.formatted("yes"));
        apply("--prune");
        nodes.shell(HOST, "useradd successor; ln /etc/hosts.allow /home/ann/linked || ln /etc/passwd /home/ann/linked");

        site.file("data/roles/server.yaml", ann.formatted("no"));
        apply("--prune");

        assertThat(ssh("ann", "ann", "echo more >>notes; cat notes; stat -c %U linked")
                        .lines())
                .containsExactly("mine", "more", "root");
        settled();
    }

    @Test
    void lockingAnAccountWithoutAPasswordChangesNoAccess() {
        nodes.shell(HOST, "useradd -m -s /bin/sh zed");
        resources("  - {user: zed, password: '*'}\n");

        assertThat(apply()).contains("~ user zed").doesNotContain("Access");
    }

    @Test
    void foundAccountLosesOnlyWhatSuilGave() {
        logInAs("deploy", "  prune: no", "  adopt_access: no");
        nodes.shell(HOST, """
                useradd -m -s /bin/sh -G staff -p "$(openssl passwd -6 old)" bob
                runuser -u bob -- sh -c 'mkdir -m 700 ~bob/.ssh; echo "%s" >~bob/.ssh/authorized_keys'
                """.formatted(key("old")));
        String rest = """
                  - {authorized_key: bob, key: ["%s", "%s"]}
                  - {known_host: git.example.com, key: "%s"}
                  - {group: files}
                """.formatted(key("old"), key("new"), key("host"));
        resources("""
                  - {user: bob, groups: [staff, adm], shell: /bin/bash, comment: Bob, password: "%s", expires: 2099-01-01}
                """.formatted(nodes.shell(HOST, "openssl passwd -6 new")) + rest);
        assertThat(apply()).contains("bob: password: another -> as declared");
        nodes.shell(HOST, "sed -i '2s/^/no-pty /' ~bob/.ssh/authorized_keys; install -g files /dev/null /srv/data");

        resources("  - {user: bob}\n" + rest);
        assertThat(apply())
                .contains("password of user bob", "membership of user bob in adm")
                .doesNotContain("shell of", "comment of", "expires of");
        assertThat(nodes.shell(HOST, "id -Gn bob")).contains("adm");

        resources("  []");
        assertThat(apply("--prune")).contains("password: another -> none").doesNotContain("as declared");
        assertThat(logsIn("bob", "new")).isFalse();
        assertThat(ssh("bob", "old", "id -Gn; getent passwd bob | cut -d : -f 5-")
                        .lines())
                .containsExactly("bob staff", "Bob:/home/bob:/bin/bash");
        assertThat(nodes.shell(HOST, "getent shadow bob | cut -d : -f 2,8; stat -c %G /srv/data; ls /etc/ssh"))
                .startsWith("*:47117\nfiles\n")
                .doesNotContain("known_hosts");
        assertThat(settled()).contains("user bob", "such as /srv/data");
    }

    @Test
    void deletedFieldIsPrunedOnlyIfThatEndsAccess() {
        nodes.shell(HOST, "useradd -s /usr/sbin/nologin -e 2098-01-01 daemon2");
        resources("""
                  - {user: cleo, shell: /bin/bash, comment: Cleo, password_expire_warn: 20, password_expire_max: 90}
                  - {user: daemon2, shell: /bin/bash, comment: Daemon, expires: never}
                """);
        apply();

        resources("  - {user: [cleo, daemon2]}\n");

        assertThat(apply()).contains("shell of user daemon2").doesNotContain("of user cleo", "comment of");
        apply("--prune");
        assertThat(nodes.shell(
                                HOST,
                                "getent passwd cleo daemon2 | cut -d : -f 5,7; getent shadow cleo daemon2 | cut -d : -f 5,6,8")
                        .lines())
                .containsExactly("Cleo:/bin/bash", "Daemon:/usr/sbin/nologin", "90:20:", "99999:7:46752");
        settled();
    }

    @Test
    void ownLoginIsNotPruned() {
        String own = nodes.outside(HOST, "ssh-keygen -y -f " + nodes.host(HOST).identityFile());
        String ops = """
                modules: [users]
                users: {accounts: {ops: {keys: ["%s", "%s"], sudo: yes}}}
                """.formatted(own, key("spare"));
        site.file("data/roles/server.yaml", ops).apply("--all");
        logInAs("ops", "  confirm: no");

        site.file("data/roles/server.yaml", "modules: [users]\n");
        assertThat(apply("--prune")).contains("suil itself may need it", "ops keeps its rule");
        assertThat(logsIn("ops", "spare")).isFalse();
        assertThat(settled()).contains("user ops");

        logInAs("deploy");
        apply("--prune");
        assertThat(nodes.shell(HOST, "cat /etc/sudoers.d/accounts")).isEmpty();
        assertThat(settled()).containsPattern("user ops[^(]* \\(stays: a closed account");
    }

    private void logInAs(String user, String... more) {
        site.node(nodes.host(HOST), "server", user, "  workspace: ours", String.join("\n", more));
    }

    private void resources(String items) {
        site.file("modules/own/module.yaml", "resources:\n" + items);
    }

    private String apply(String... more) {
        return site.apply(more.length == 0 ? new String[] {"--all"} : new String[] {"--all", more[0]})
                .all()
                .replaceAll("\\s+", " ");
    }

    /** The output of a run with pruning that must have nothing to do. Only -v lists a closed account again. */
    private String settled() {
        String output = site.apply("--all", "--prune", "-v").all().replaceAll("\\s+", " ");
        assertThat(output).contains("nothing to do");
        return output;
    }

    /** Returns the public key, and creates the pair if needed. */
    private String key(String name) {
        return nodes.outside(
                HOST,
                "cd %s; [ -e %2$s ] || ssh-keygen -q -t ed25519 -N '' -C %2$s -f %2$s; cat %2$s.pub"
                        .formatted(scratch, name));
    }

    private String ssh(String user, String key, String command) {
        return nodes.outside(
                HOST,
                "ssh -q -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o UserKnownHostsFile=%s -i %s %s@$ADDRESS '%s' || :"
                        .formatted(nodes.host(HOST).knownHosts(), scratch.resolve(key), user, command));
    }

    private boolean logsIn(String user, String key) {
        return ssh(user, key, "echo inside").equals("inside");
    }
}
