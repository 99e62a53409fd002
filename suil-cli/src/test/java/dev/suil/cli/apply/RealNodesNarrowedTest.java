package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.RealNodes.Traffic;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two hosts with different roles. Their module writes a file with the addresses of both. If an apply searches only one
 * of them, it must not write the file without the other, no matter where the apply is started.
 */
@Tag(Tier.CI)
@Tag(Subject.APPLY)
@Needs(hosts = {"web-01", "web-02"})
final class RealNodesNarrowedTest {

    private static final String WEB = "web-01.example.com";
    private static final String DB = "web-02.example.com";
    private static final String FILE = "/etc/peers";

    private final RealNodes nodes = RealNodes.of(WEB, DB);

    @TempDir
    Path scratch;

    @BeforeEach
    void applyBothFromAnnsClone() throws Exception {
        SuilCommand.Result all = clone("ann").run("apply", "--all", "--confirm");
        assertThat(all.exit()).as(all.all()).isZero();
        assertThat(peers(WEB)).isEqualTo(both());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node " + WEB, "--role web", "--node " + WEB + " --force"})
    void aFreshCloneRefusesToWriteTheFileWithoutTheOtherHost(String selection) throws Exception {
        SuilCommand bob = clone("bob");
        String before = state(WEB);

        assertRefused(bob.line("suil apply --confirm " + selection));
        assertRefused(bob.line("suil apply --dry-run " + selection));

        assertThat(state(WEB)).isEqualTo(before);
    }

    @Test
    void cloneThatAppliedBothHostsRefusesBeforeItConnects() throws Exception {
        Traffic before = nodes.traffic(WEB);

        assertRefused(clone("ann").run("apply", "--node", WEB, "--confirm"));

        assertThat(nodes.traffic(WEB).since(before)).isEqualTo(new Traffic(0, 0));
    }

    @Test
    void workspaceScopeLosesNoValues() throws Exception {
        SuilCommand.Result result = clone("bob").run("apply", "--node", WEB, "--scope", "workspace", "--confirm");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(peers(WEB)).isEqualTo(both());
    }

    @Test
    void explicitRunScopeWritesTheShorterFileAndIsNeededOnlyOnce() throws Exception {
        SuilCommand.Result insisted = clone("bob").run("apply", "--node", WEB, "--scope", "run", "--confirm");
        SuilCommand.Result again = clone("carol").run("apply", "--node", WEB, "--confirm");

        assertThat(insisted.exit()).as(insisted.all()).isZero();
        assertThat(again.exit()).as(again.all()).isZero();
        assertThat(peers(WEB)).isEqualTo(nodes.host(WEB).address());
    }

    @Test
    void fileIsProtectedEvenIfTheRunThatWroteItFailedLater() throws Exception {
        SuilCommand.Result shorter = clone("ann").run("apply", "--node", WEB, "--scope", "run", "--confirm");
        assertThat(shorter.exit()).as(shorter.all()).isZero();
        SuilCommand.Result failed = clone("ann").run("apply", "--all", "--confirm", "--set", "peers.fail=yes");
        assertThat(failed.exit()).as(failed.all()).isEqualTo(1);
        assertThat(peers(WEB)).isEqualTo(both());

        assertRefused(clone("ann").run("apply", "--node", WEB, "--confirm"));
        assertRefused(clone("bob").run("apply", "--node", WEB, "--confirm"));

        assertThat(peers(WEB)).isEqualTo(both());
    }

    @Test
    void anotherModuleCanBeAppliedAndTheHostRemembersTheFile() throws Exception {
        SuilCommand bob = clone("bob");

        SuilCommand.Result motd = bob.run("apply", "--node", WEB, "--module", "motd", "--force", "--confirm");

        assertThat(motd.exit()).as(motd.all()).isZero();
        assertRefused(bob.run("apply", "--node", WEB, "--confirm"));
    }

    private static void assertRefused(SuilCommand.Result result) {
        assertThat(result.exit()).as(result.all()).isEqualTo(1);
        assertThat(result.all()).contains("lookup.narrowed", "peers.all", DB, "--scope workspace", "--scope run");
    }

    private String both() {
        return nodes.host(WEB).address() + " " + nodes.host(DB).address();
    }

    private String peers(String host) {
        return nodes.shell(host, "cat " + FILE);
    }

    /** The content of the file, with its inode, which changes when the file is written again. */
    private String state(String host) {
        return nodes.shell(host, "stat -c '%i %z' " + FILE + " && cat " + FILE);
    }

    /** A clone of the workspace. It does not contain the records of other users. */
    private SuilCommand clone(String person) throws Exception {
        Path folder = scratch.resolve(person);
        write(folder, "data/common.yaml", """
                deployment:
                  ssh_user: deploy
                  ssh_key: %s
                  ssh_known_hosts_file: %s
                """.formatted(
                        nodes.host(WEB).identityFile(), nodes.host(WEB).knownHosts()));
        write(folder, "data/roles/web.yaml", "modules: [peers, motd]\n");
        write(folder, "data/roles/db.yaml", "modules: [peers, motd]\n");
        write(folder, "data/modules/peers.yaml", "peers: {all: !LOOKUP {field: peers.address}, fail: no}\n");
        node(folder, WEB, "web");
        node(folder, DB, "db");
        write(folder, "modules/peers/module.yaml", """
                resources:
                  - file: /etc/peers
                    content: "{{ all | join(' ') }}"
                  - command: exit 1
                    creates: /etc/never
                    when: fail
                """);
        write(folder, "modules/motd/module.yaml", "resources: [{file: /etc/motd, content: Hello}]\n");
        return SuilCommand.in(folder, Files.createDirectories(scratch.resolve("home-" + person)));
    }

    private void node(Path folder, String name, String role) throws Exception {
        String address = nodes.host(name).address();
        write(
                folder,
                "data/nodes/" + name + ".yaml",
                "role: " + role + "\ndeployment: {ssh_host: " + address + "}\npeers: {address: " + address + "}\n");
    }

    private static void write(Path folder, String path, String text) throws Exception {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
