package dev.suil.cli.nixos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.cli.demo.Folders;
import dev.suil.cli.testing.SuilCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A workspace whose module {@code system} builds a stand-in for NixOS from the data of each node. */
final class NixSite {

    static final Path FIXTURE = Path.of("src/test/resources/nixos").toAbsolutePath();
    static final String ONE = "web-01.example.com";
    static final String TWO = "web-02.example.com";

    final SuilCommand suil;

    NixSite(Path folder) throws IOException {
        suil = SuilCommand.in(folder, folder.resolve("home"));
        write("data/common.yaml", "");
        write("data/roles/web.yaml", "modules: [system]");
        module("{nixos: system.nix}");
        write("modules/system/system.nix", """
                { name, node }:
                let built = import ./nixpkgs ({ inherit name; } // node.data.system or { });
                in { system = built.toplevel; inherit (built) tests; }
                """);
        Folders.copy(FIXTURE.resolve("nixpkgs"), folder.resolve("modules/system/nixpkgs"));
    }

    static void assumeNix() {
        assumeTrue(
                local("command -v nix >/dev/null && { [ -w /nix/store ] || [ -w / ]; } && echo yes || true")
                        .equals("yes"),
                "needs nix, and the right to write to its store");
    }

    /** Runs a shell command on this machine. It must succeed. */
    static String local(String line) {
        try {
            Process shell = new ProcessBuilder("sh", "-c", line)
                    .redirectErrorStream(true)
                    .start();
            String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(shell.onExit().join().exitValue())
                    .as("%s: %s", line, printed)
                    .isZero();
            return printed.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String path, String content) throws IOException {
        Path file = suil.folder().resolve(path);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, content + "\n");
    }

    void module(String item) throws IOException {
        write("modules/system/module.yaml", "resources:\n  - " + item);
    }

    /** Takes the systems from a deploy plan. {@code hosts} is JSON with single quotes. */
    void plan(String hosts) throws IOException {
        write("data/common.yaml", "nix_plan: modules/system/plans.nix");
        module("{nixos: plans.nix}");
        write("modules/system/plans.nix", Files.readString(FIXTURE.resolve("plans.nix")));
        write("modules/system/hosts.json", hosts.replace('\'', '"'));
    }

    /** Writes a node whose OS is known. {@code deployment} and {@code system} are YAML mapping entries. */
    void node(String name, String deployment, String system) throws IOException {
        write("data/nodes/" + name + ".yaml", "role: web\ndeployment: {" + deployment + "}\nsystem: {" + system + "}");
        write("facts/" + name + "/suil.yaml", "family: nixos\nrelease: '25.11'");
    }

    /** Runs suil, checks its exit code, and returns all its output. */
    String run(int exit, String arguments) {
        SuilCommand.Result result = suil.line("suil " + arguments);
        assertThat(result.exit()).as("%s\n%s", arguments, result.all()).isEqualTo(exit);
        return result.all();
    }
}
