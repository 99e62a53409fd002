package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A workspace without warnings: the Debian node {@code a} has the role {@code web} and the module {@code m}. */
record SmallSite(Path root, SuilCommand suil) {

    static SmallSite in(Path folder) {
        Path root = folder.resolve("workspace");
        return new SmallSite(root, SuilCommand.in(root, folder))
                .with("data/common.yaml", "deployment: {ssh_user: deploy}\n")
                .with("data/roles/web.yaml", "modules: [m]\n")
                .with("data/nodes/a.yaml", "role: web\n")
                .with(
                        "facts/a/suil.yaml",
                        "family: debian\nrelease: \"12\"\ndistribution: debian\ncodename: bookworm\n")
                .with("modules/m/module.yaml", "resources:\n  - file: /etc/m\n");
    }

    SmallSite with(String path, String text) {
        try {
            Files.createDirectories(root.resolve(path).getParent());
            Files.writeString(root.resolve(path), text);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static EmbeddedNode host(Path folder) throws IOException {
        return EmbeddedNode.builder()
                .root(Files.createDirectories(folder.resolve("host")))
                .start();
    }

    /** Makes {@code host} the host of every node. Its OS is not known yet. */
    SmallSite on(EmbeddedNode host) throws IOException {
        Files.delete(root.resolve("facts/a/suil.yaml"));
        return with("data/common.yaml", "deployment: " + new ObjectMapper().writeValueAsString(host.deployment()));
    }

    /** Runs a command that must succeed, and returns all of its output. */
    String run(String arguments) {
        SuilCommand.Result result = suil.line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isZero();
        return result.all();
    }

    /** Runs a command that must fail, and returns all of its output. */
    String refused(String arguments) {
        SuilCommand.Result result = suil.line("suil " + arguments);
        assertThat(result.exit()).as(result.all()).isNotZero();
        return result.all();
    }
}
