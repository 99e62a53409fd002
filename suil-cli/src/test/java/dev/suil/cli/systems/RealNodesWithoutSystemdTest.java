package dev.suil.cli.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.Shell;
import dev.suil.Suil;
import dev.suil.cli.testing.RealNodes;
import dev.suil.plan.NodePlan;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.TestWorkspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service in a place where systemd is installed, but does not run. */
@Tag(Tier.SUBJECT)
@Tag(Subject.SYSTEMS)
@Needs(hosts = "web-01")
final class RealNodesWithoutSystemdTest {

    private static final String HOST = "web-01.example.com";
    private static final String CHROOT = """
            mount -t tmpfs none /mnt && cd / && for d in *; do
              if [ -L $d ]; then cp -P $d /mnt; elif [ -d $d ] && [ $d != mnt ]; then mkdir /mnt/$d && mount --rbind $d /mnt/$d; fi
            done && chroot /mnt""";

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    Path folder;

    /** Without its files in /run, systemctl fails, as in a container. In a chroot, it succeeds and does nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"", CHROOT})
    void serviceGetsAClearErrorUnlessItIsLeftOut(String chroot) throws IOException {
        Shell shell = script -> {
            nodes.copy(HOST, Files.writeString(folder.resolve("script"), script), "/root/script");
            return Base64.getMimeDecoder()
                    .decode(nodes.shell(
                            HOST,
                            "unshare -m sh -c 'mount -t tmpfs none /run && " + chroot
                                    + " sh /root/script' 2>/dev/null | base64"));
        };

        assertThatThrownBy(() -> plan("{service: ssh, enabled: yes}", shell))
                .hasMessageContainingAll("systemd is not running", "ssh.service", "when: host.init");
        assertThat(plan("{service: ssh, enabled: yes, when: host.init}", shell).toString())
                .contains("/etc/image");
    }

    private NodePlan plan(String item, Shell shell) throws IOException {
        Path workspace = TestWorkspace.empty()
                .role("web", "modules: [m]")
                .node(HOST, "role: web")
                .module("m", "module.yaml", "resources: [{file: /etc/image, content: x}, " + item + "]")
                .writeTo(Files.createTempDirectory(folder, "workspace"));
        return Suil.open(workspace).plan(HOST, shell);
    }
}
