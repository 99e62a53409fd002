package dev.suil.cli.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.ssh.internal.settings.RunSetup;
import dev.suil.testing.Needs;
import dev.suil.testing.OpenSshServer;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which SSH client the command uses for a host that the built-in one cannot reach. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "sshd")
final class ConnectorChoiceTest {

    @Test
    void commandUsesSshUnlessAConnectorIsSet(@TempDir Path folder) throws IOException {
        try (OpenSshServer host = OpenSshServer.start("KexAlgorithms sntrup761x25519-sha512@openssh.com")) {
            StringBuilder common = new StringBuilder("deployment:\n  ssh_config_file: /dev/null\n  sudo: false\n");
            host.deployment().forEach((key, value) -> common.append("  " + key + ": " + value + "\n"));
            Path data = Files.createDirectory(folder.resolve("data"));
            Files.writeString(Files.createDirectory(data.resolve("roles")).resolve("r.yaml"), "{}\n");
            Files.writeString(Files.createDirectory(data.resolve("nodes")).resolve("a.yaml"), "role: r\n");
            Files.writeString(data.resolve("nodes/b.yaml"), "role: r\n");

            Files.writeString(data.resolve("common.yaml"), common);
            SuilCommand.Result unset = SuilCommand.in(folder, folder).run("exec", "--all", "true");
            Files.writeString(data.resolve("common.yaml"), common + "  connector: ssh\n");
            SuilCommand.Result set = SuilCommand.in(folder, folder).run("exec", "--all", "true");

            assertThat(unset.exit()).as(unset.all()).isZero();
            assertThat(unset.err()).containsOnlyOnce("using your ssh program");
            assertThat(set.exit()).isEqualTo(1);
            assertThat(set.all()).contains("post-quantum").doesNotContain("using your ssh program");
        }
    }

    @Test
    void libraryHasNoFallbackByDefault() {
        assertThat(RunSetup.defaults().openSshFallback()).isFalse();
    }
}
