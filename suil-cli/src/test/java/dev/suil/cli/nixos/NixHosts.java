package dev.suil.cli.nixos;

import static dev.suil.cli.nixos.NixSite.ONE;
import static dev.suil.cli.nixos.NixSite.TWO;

import dev.suil.cli.testing.RealNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Real hosts that look like NixOS. Before each test, they run version 1 of the system from {@link NixSite}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class NixHosts {

    static final String APPLY = "apply --all --confirm";

    RealNodes nodes;
    NixSite site;

    @BeforeAll
    void hosts() throws IOException {
        nodes = RealNodes.of(ONE, TWO);
        NixSite.assumeNix();
        install(ONE);
        install(TWO);
    }

    void install(String host) throws IOException {
        nodes.resetWith("nix-bin", host);
        nodes.shell(host, Files.readString(NixSite.FIXTURE.resolve("install.sh")));
    }

    @BeforeEach
    void firstVersion(@TempDir Path folder) throws IOException {
        site = new NixSite(folder);
        node(ONE, "");
        node(TWO, "");
        site.run(0, APPLY + " --parallel 2");
        List.of(ONE, TWO).forEach(host -> nodes.shell(host, ": >/var/log/activations"));
    }

    @AfterAll
    void debianAgain() {
        if (site != null) {
            nodes.reset(ONE, TWO);
        }
    }

    /** The login user needs a password for sudo, and Nix on the host does not trust it. */
    void node(String name, String system) throws IOException {
        RealNodes.Host host = nodes.host(name);
        site.node(
                name,
                "ssh_host: %s, ssh_user: admin, sudo_password: '%s', ssh_key: %s, ssh_known_hosts_file: %s"
                        .formatted(host.address(), host.password(), host.identityFile(), host.knownHosts()),
                system);
    }

    /** The versions of the running system, of the generation, and of the next boot. */
    String versions(String host) {
        return nodes.shell(
                host, "echo $(cat /run/current-system/shop /nix/var/nix/profiles/system/shop /boot/default/shop)");
    }

    /** The arguments passed to switch-to-configuration during this test; {@code test} means that the host booted. */
    String activations(String host) {
        return nodes.shell(host, "echo $(cat /var/log/activations)");
    }

    String running(String host) {
        return nodes.shell(host, "readlink /run/current-system");
    }

    int generations(String host) {
        return Integer.parseInt(nodes.shell(host, "ls -d /nix/var/nix/profiles/system-* | wc -l"));
    }
}
