package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host with its own kernel, on which SELinux is enforcing. A boot takes minutes, so the tests share one new
 * host, and each builds on the one before.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Tier.SUBJECT)
@Tag(Subject.EMULATED)
@Needs(hosts = "selinux-01@trixie vm=selinux")
final class RealNodesSelinuxTest {

    private static final String HOST = "selinux-01.example.com";
    private static final Path FILES = Path.of("src/test/resources/nodes/selinux");

    private static final String WRONG_LABELS = "restorecon -nvR -e /srv/custom -e /srv/shared -e /home/admin"
            + " -e /var/lib/suil/aside -e /srv/git/data/lost+found /etc /home /opt /srv /var/lib/suil /var/spool /var/www";
    private static final String CUSTOM_LABELS = """
            cd /srv/custom
            stat -c '%C %n' file edited removed link app/doc/page gone gone/file own | cut -d : -f 3 | uniq
            stat -c %C /home/admin/.ssh/known_hosts /srv/shared/new | cut -d : -f 3""";
    private static final String CUSTOM = "httpd_sys_content_t\nuser_tmp_t\npublic_content_t";

    private static final String SETTINGS = """
              - {selinux_boolean: httpd_can_network_connect, enabled: true}
              - {selinux_port: 2222, type: ssh_port_t}
              - {selinux_port: 22, type: ssh_port_t}
              - {selinux_fcontext: "/srv/shop(/.*)?", type: httpd_sys_content_t}
            """;
    private static final String STATE = """
            getsebool httpd_can_network_connect
            semanage export | grep -e '^port -a' -e '^fcontext -a' | sed 's/ -r [^ ]*//'
            stat -c %C /srv/shop/page | cut -d : -f 3""";
    private static final String UNSET = "httpd_can_network_connect --> off\nvar_t";
    private static final String SET = """
            httpd_can_network_connect --> on
            port -a -t ssh_port_t -p tcp 2222
            fcontext -a -f a -t httpd_sys_content_t '/srv/shop(/.*)?'
            httpd_sys_content_t""";

    private final RealNodes nodes = RealNodes.of(HOST);
    private ExampleSite site;

    @BeforeEach
    void hostEnforces(@TempDir Path scratch) throws IOException {
        Host host = nodes.host(HOST);
        assertThat(shell("getenforce")).isEqualTo("Enforcing");
        String key = Files.readString(Path.of(host.identityFile() + ".pub")).strip();
        String paths = Files.readString(FILES.resolve("paths.yaml")).replace("KEY", key);
        site = ExampleSite.in(scratch, host)
                .file("modules/paths/module.yaml", paths)
                .file("data/common.yaml", "# no modules for all hosts\n")
                .file("data/nodes/" + HOST + ".yaml", """
                        role: test
                        deployment:
                          ssh_host: %s
                          ssh_user: deploy
                          ssh_key: %s
                          ssh_known_hosts_file: %s
                          ssh_connect_timeout: 120
                          ssh_keepalive: 120
                          confirm: 600
                          workspace: test
                        """.formatted(
                                host.address(), host.identityFile(), host.knownHosts()));
    }

    @Test
    @Order(1)
    void newPathsGetThePolicysLabelsAndANewUserLogsIn() throws IOException {
        shell(Files.readString(FILES.resolve("prepare.sh")));
        site.file("data/roles/test.yaml", "modules: [paths]\n");

        site.apply("--node", HOST);

        assertThat(shell(WRONG_LABELS)).isEmpty();
        assertThat(shell("stat -c %C /var/lib/suil/aside/*/srv/custom/app/doc/page"))
                .contains(":httpd_sys_content_t:");
        assertThat(shell("stat -c %C /var/swap")).contains(":swapfile_t:");
        assertThat(shell("unshare -m sh -c 'umount /srv/git/data && restorecon -nvR /srv/git'"))
                .isEmpty();
        assertThat(shell(CUSTOM_LABELS)).isEqualTo(CUSTOM);
        assertThat(nodes.outside(HOST, "ssh -F \"$SSH_CONFIG\" -o BatchMode=yes -l ann \"$NODE\" id -un"))
                .isEqualTo("ann");
    }

    @Test
    @Order(2)
    void dryRunNamesWhatThePolicyLacks() {
        declare("""
                  - {selinux_boolean: no_such_boolean, enabled: true}
                  - {selinux_port: 2222, type: no_such_port_t}
                """);

        SuilCommand.Result result = dryRun();

        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("has no boolean no_such_boolean", "has no type no_such_port_t");
    }

    @Test
    @Order(3)
    void undoRestoresSettingsAndLabels() {
        shell("mkdir -p /srv/shop && touch /srv/shop/page");
        declare(SETTINGS + """
                  - {file: /srv/custom/removed, absent: true}
                  - {directory: /srv/custom/gone, absent: true, recurse: true}
                  - {file: /etc/ssh/ssh_host_rsa_key, absent: true}
                  - {command: "restorecon -nv /etc/systemd/system/suil-undo.service >/root/unit-label", creates: /root/unit-label}
                  - {file: /etc/sudoers.d/deploy, content: "deploy ALL=(ALL) ALL\\n"}
                """);

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", HOST));

        assertThat(result.all()).contains("logging in works again");
        assertThat(shell(STATE)).isEqualTo(UNSET);
        assertThat(shell(CUSTOM_LABELS)).isEqualTo(CUSTOM);
        assertThat(shell("cat /root/unit-label && test -e /etc/ssh/ssh_host_rsa_key && " + WRONG_LABELS))
                .isEmpty();
    }

    @Test
    @Order(4)
    void settingsAndKernelValuesLastAfterAReboot() {
        String boot = shell("cat /proc/sys/kernel/random/boot_id");
        declare(SETTINGS + """
                  - {file: /etc/reboot-test, content: x, notify: reboot}
                """);

        site.apply("--node", HOST);

        assertThat(shell("cat /proc/sys/kernel/random/boot_id")).isNotEqualTo(boot);
        assertThat(shell(STATE)).isEqualTo(SET);
        assertThat(shell("sysctl -n vm.swappiness net.netfilter.nf_conntrack_max; swapon --show=NAME --noheadings"))
                .isEqualTo("17\n123456\n/var/swap");
        assertThat(shell("mountpoint -q /srv/git/data && systemd-run -q sshd -D -p 2222 && getenforce"))
                .isEqualTo("Enforcing");
        RealNodes.await("sshd on port 2222", () -> !shell("ss -Hltn sport 2222").isEmpty());
    }

    @Test
    @Order(5)
    void driftIsFoundAndRepaired() {
        declare(SETTINGS);
        assertThat(dryRun().all()).contains("nothing to do");
        shell("setsebool httpd_can_network_connect off && chcon -R -t var_t /srv/shop");

        assertThat(dryRun().all()).contains("off -> on", "var_t -> httpd_sys_content_t");
        site.apply("--node", HOST);

        assertThat(shell(STATE)).isEqualTo(SET);
    }

    @Test
    @Order(6)
    void pruningTakesTheSettingsBack() {
        declare("  - {selinux_port: 22, type: ssh_port_t}\n");

        site.apply("--node", HOST, "--prune");

        assertThat(shell(STATE)).isEqualTo(UNSET);
    }

    @Test
    @Order(7)
    void readyModuleMovesSshdToAPortThatThePolicyDidNotAllow() {
        // The firewall of the first test is still on.
        site.file("modules/door/module.yaml", "resources: [{firewall: moved, ports: 2200}]\n");
        site.file("modules.yaml", "modules: {door: {}, sshd: {builtin: true}}\n");
        site.file("data/roles/test.yaml", """
                modules: [door, sshd]
                sshd: {port: 2200}
                deployment: {ssh_port: 2200, bootstrap: {ssh_port: 22}}
                """);

        site.apply("--node", HOST);

        String login = "ssh -F \"$SSH_CONFIG\" -o BatchMode=yes -p 2200 \"$NODE\" id -un";
        assertThat(nodes.outside(HOST, login)).isEqualTo("deploy");
        assertThat(shell("getenforce; ss -Hltn sport 22")).isEqualTo("Enforcing");
    }

    private void declare(String resources) {
        site.file("data/roles/test.yaml", "modules: [paths, settings]\n")
                .file("modules/settings/module.yaml", "resources:\n" + resources);
    }

    private SuilCommand.Result dryRun() {
        return site.suil().run("apply", "--dry-run", "--node", HOST);
    }

    private String shell(String script) {
        return nodes.shell(HOST, script);
    }
}
