package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Host;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes behind a jump host that limits new connections. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(
        hosts = {"jump", "web-01", "web-02", "web-03", "web-04", "web-05", "web-06", "web-07"},
        packages = "nftables ufw")
final class RealNodesJumpHostTest {

    private static final String JUMP = "jump.example.com";

    private static final String NO_FORWARDING =
            "{file: /etc/ssh/sshd_config.d/no.conf, content: AllowTcpForwarding no, notify: reload ssh}";

    private final RealNodes nodes = RealNodes.of(JUMP);

    @TempDir
    private Path scratch;

    private ExampleSite workspace;

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void sevenNodesAreAppliedThroughOneConnection(String connector) {
        List<Host> seven = nodes.named("web-");
        // As many as 'ufw limit' lets in at once.
        allow(5);
        ExampleSite site = site(seven, connector, "{file: /etc/note, content: " + connector + "}");
        Traffic before = nodes.traffic(JUMP);

        assertThat(site.apply("--all", "--dry-run").all()).contains("7 would change");
        assertThat(site.apply("--all").all()).contains("7 changed");

        assertThat(seven)
                .allMatch(host -> nodes.shell(host.name(), "cat /etc/note").equals(connector));
        assertThat(nodes.traffic(JUMP).since(before).logins()).isEqualTo(2);
        RealNodes.await(
                "the connections to end",
                () -> nodes.shell(JUMP, "ss -Htn state established").isEmpty());
    }

    /** The node has the jump host's address, or one by which only its host key or the host itself can tell. */
    @ParameterizedTest
    @CsvSource({
        "ssh, same, forwarding",
        "openssh, same, forwarding",
        "ssh, same, firewall",
        "openssh, same, firewall",
        "ssh, loopback, forwarding",
        "openssh, loopback, forwarding",
        "ssh, other key type, forwarding",
        "user's master, loopback, forwarding"
    })
    void changeThatClosesTheJumpHostIsUndone(String connector, String address, String change) throws IOException {
        nodes.reset(JUMP);
        allow(1000);
        String items = change.equals("forwarding")
                ? NO_FORWARDING
                : "{firewall: ssh, ports: 22, from: 192.0.2.1}, {firewall: default, policy: drop}";
        ExampleSite site = withJumpHostAsNode(connector, address, items);
        try {
            SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.all())
                    .contains("the host undid them", "logging in works again")
                    .doesNotContain("--parallel 1");
            assertThat(nodes.outside(JUMP, "ssh -F \"$SSH_CONFIG\" -W 127.0.0.1:22 \"$NODE\" </dev/null"))
                    .startsWith("SSH-2.0");
        } finally {
            nodes.reset(JUMP);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void harmlessChangeToTheJumpHostLeavesTheOtherNodesSharing(String connector) throws IOException {
        List<Host> seven = nodes.named("web-");
        allow(5);
        String item = "{file: /etc/harmless, content: " + connector + "}";
        site(seven, connector, item);
        ExampleSite site = withJumpHostAsNode(connector, "loopback", item);

        assertThat(site.apply("--all").all()).contains("8 changed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void jumpHostKeepsForwardingWhileANodeIsBehindIt(String connector) {
        nodes.reset(JUMP);
        Host web = nodes.host("web-01.example.com");
        ExampleSite site = site(List.of(web), connector, "")
                .file("data/roles/jump.yaml", "modules: [jump]\n")
                .file("modules/jump/module.yaml", "resources: [" + NO_FORWARDING + "]\n")
                .node(nodes.host(JUMP), "jump", "deploy", "  connector: " + connector);
        String route = "  ssh_proxy_jump: deploy@" + nodes.host(JUMP).address();
        try {
            SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--node", JUMP));

            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.all()).contains("no longer forwards", "web-01.example.com.yaml:", "the host undid them");
            site.apply("--node", web.name(), "--dry-run");

            site.node(web, "own", "deploy", route, "  ssh_port: 9");
            assertThat(site.apply("--node", JUMP).all()).as("the node is down").contains("1 changed");
        } finally {
            nodes.reset(JUMP);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "openssh"})
    void nodeBehindAJumpHostThatNoLongerForwardsFails(String connector) throws IOException {
        nodes.reset(JUMP);
        Host web = nodes.host("web-01.example.com");
        // Only the ssh configuration names the jump host.
        Path config = Files.writeString(
                scratch.resolve("config"),
                "Host %s\n  ProxyJump deploy@%s\n"
                        .formatted(web.address(), nodes.host(JUMP).address()));
        ExampleSite site = site(List.of(), connector, "{file: /etc/behind, content: a}")
                .node(web, "own", "deploy", "  connector: " + connector, "  ssh_config_file: " + config)
                .file("data/roles/jump.yaml", "modules: [jump]\n")
                .file("modules/jump/module.yaml", "resources: [" + NO_FORWARDING + "]\n")
                .node(nodes.host(JUMP), "jump", "deploy");
        try {
            SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all", "--parallel", "1"));

            assertThat(result.exit()).as(result.all()).isEqualTo(1);
            assertThat(result.all()).contains("if the jump host has changed, correct its data");
        } finally {
            nodes.reset(JUMP);
        }
    }

    @Test
    void refusalOfTheJumpHostIsNotBlamedOnTheNode() throws IOException {
        Host web = nodes.host("web-01.example.com");
        ExampleSite site = site(List.of(web), "openssh", "{file: /etc/refused, content: a}");
        // suil does not share a connection that a ProxyCommand carries.
        Path config = Files.writeString(
                scratch.resolve("config"),
                "Host %s\n  ProxyCommand bash -c 'exec 3<>/dev/tcp/%%h/%%p && { cat <&3 & cat >&3; kill $!; }'\n"
                        .formatted(nodes.host(JUMP).address()));
        site.file("data/common.yaml", "deployment: {ssh_config_file: " + config + "}\n");
        allow(1);

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));

        assertThat(result.all()).contains("the host undid them", "--parallel 1").doesNotContain("console");
        assertThat(nodes.shell(web.name(), "ls /etc")).doesNotContain("refused");
    }

    @Test
    void confirmingLoginOutwaitsTheLimitOfUfw() {
        nodes.reset(JUMP);
        nodes.shell(JUMP, "apt-get install -qy --no-install-recommends ufw && ufw limit 22/tcp && ufw --force enable");
        ExampleSite site = ExampleSite.in(scratch, nodes.host(JUMP))
                .node(nodes.host(JUMP), "own", "deploy")
                .file("data/roles/own.yaml", "modules: [own]\n")
                .file("modules/own/module.yaml", "resources: [{file: /etc/note, content: kept}]\n");
        // The apply then gets the fifth connection, which is the last that ufw lets in.
        nodes.outside(JUMP, "for try in 1 2 3 4; do ssh -F \"$SSH_CONFIG\" \"$NODE\" true; done");

        try {
            site.apply("--all");

            assertThat(nodes.shell(JUMP, "cat /etc/note")).isEqualTo("kept");
            assertThat(nodes.shell(JUMP, "iptables -nvxL ufw-user-limit")).containsPattern("(?m)^ *[1-9].* REJECT ");
        } finally {
            nodes.reset(JUMP);
        }
    }

    private void allow(int connections) {
        nodes.shell(JUMP, """
                set -e
                command -v nft || apt-get install -qy --no-install-recommends nftables
                nft -f - <<EOF
                flush ruleset
                table inet limited {
                  chain input {
                    type filter hook input priority 0
                    iif lo accept
                    tcp dport 22 tcp flags == syn limit rate over 1/day burst %d packets reject with tcp reset
                  }
                }
                EOF""".formatted(connections));
    }

    private ExampleSite withJumpHostAsNode(String connector, String address, String items) throws IOException {
        Host jump = nodes.host(JUMP);
        String type = address.equals("other key type") ? "ecdsa" : "ed25519";
        Path known = Files.writeString(
                scratch.resolve("known"),
                "%s %s%n127.0.0.1 %s%n"
                        .formatted(
                                jump.address(),
                                nodes.shell(JUMP, "cat /etc/ssh/ssh_host_ed25519_key.pub"),
                                nodes.shell(JUMP, "cat /etc/ssh/ssh_host_" + type + "_key.pub")));
        boolean master = connector.equals("user's master");
        Path config = Files.writeString(
                scratch.resolve("config"),
                master
                        ? "Host %s\n  ControlMaster auto\n  ControlPersist 20\n  ControlPath %s/master\n"
                                .formatted(jump.address(), scratch)
                        : "");
        if (master) {
            nodes.outside(
                    JUMP,
                    "ssh -F %s -i %s -o UserKnownHostsFile=%s deploy@$ADDRESS true >/dev/null 2>&1"
                            .formatted(config, jump.identityFile(), known));
        }
        return site().file("data/roles/jump.yaml", "modules: [jump]\n")
                .file("modules/jump/module.yaml", "resources: [" + items + "]\n")
                .file("data/nodes/gateway.yaml", """
                        role: jump
                        deployment:
                          {connector: %s, ssh_host: %s, ssh_user: deploy, ssh_key: %s, ssh_known_hosts_file: %s,
                           ssh_config_file: %s, ssh_proxy_jump: deploy@%s, ssh_connect_timeout: 2}
                        """.formatted(
                                master ? "openssh" : connector,
                                address.equals("same") ? jump.address() : "127.0.0.1",
                                jump.identityFile(),
                                known,
                                config,
                                jump.address()));
    }

    private ExampleSite site() {
        if (workspace == null) {
            workspace = ExampleSite.in(scratch, nodes.host(JUMP));
        }
        return workspace;
    }

    private ExampleSite site(List<Host> hosts, String connector, String item) {
        ExampleSite site = site().file("data/roles/own.yaml", "modules: [own]\n")
                .file("modules/own/module.yaml", "resources: [" + item + "]\n");
        String jump = "  ssh_proxy_jump: deploy@" + nodes.host(JUMP).address();
        hosts.forEach(host -> site.node(host, "own", "deploy", jump, "  connector: " + connector));
        return site;
    }
}
