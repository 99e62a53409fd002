package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.SuilCommand;
import dev.suil.cli.nodes.RealNodes.Host;
import dev.suil.cli.nodes.RealNodes.Traffic;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes behind a jump host that limits new connections. */
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
@Needs(
        hosts = {"jump", "web-01", "web-02", "web-03", "web-04", "web-05", "web-06", "web-07"},
        packages = "nftables ufw")
final class RealNodesJumpHostTest {

    private static final String JUMP = "jump.example.com";

    private final RealNodes nodes = RealNodes.of(JUMP);

    @TempDir
    private Path scratch;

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
                    tcp dport 22 tcp flags == syn limit rate over 1/day burst %d packets reject with tcp reset
                  }
                }
                EOF""".formatted(connections));
    }

    private ExampleSite site(List<Host> hosts, String connector, String item) {
        ExampleSite site = ExampleSite.in(scratch, nodes.host(JUMP))
                .file("data/roles/own.yaml", "modules: [own]\n")
                .file("modules/own/module.yaml", "resources: [" + item + "]\n");
        String jump = "  ssh_proxy_jump: deploy@" + nodes.host(JUMP).address();
        hosts.forEach(host -> site.node(host, "own", "deploy", jump, "  connector: " + connector));
        return site;
    }
}
