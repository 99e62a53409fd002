package dev.suil.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A host that an attacker controls can make its own apply fail, but do nothing else. */
@Tag(Tier.SUBJECT)
@Tag(Subject.SECURITY)
final class HostileHostTest {

    private static final int HOSTS = 10;

    /** Replaces sudo: it lets suil's shell start, reads its frame marker, and uses it in the response. */
    private static final String SUDO = """
            while [ "$1" != -c ]; do shift; done
            eval "${2%%;*}"
            while IFS= read -r line; do case $line in m=*) m=${line#m=}; break ;; esac; done
            """;

    @TempDir
    private Path scratch;

    private final List<EmbeddedNode> hosts = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (EmbeddedNode host : hosts) {
            host.close();
        }
    }

    static Stream<Arguments> oneHostileHostDoesNotStopTheOtherNine() {
        String endless = "tr '\\0' x </dev/zero";
        // Valid responses with many lines, which take ten times as much memory once parsed.
        String manyLines =
                "for i in 1 2 3 4 5 6; do printf '%s begin\\n' $m; yes a | head -c 2500000; printf '\\n%s end 0\\n' $m; done"
                        + "; printf '%s begin\\n\\n%s end 0\\n' $m $m";
        String os = "printf '%s begin\\nID=debian\\nVERSION_ID=12\\n\\n%s end 0\\n' $m $m; ";
        String answered = "the host answered with ";
        return Stream.of(
                Arguments.of("head", endless, answered + "more than 16 MiB"),
                Arguments.of("head", endless + " >&2", answered + "more than 16 MiB"),
                Arguments.of("head", "yes", answered + "more than 16 MiB"),
                Arguments.of("sudo", endless, answered + "more than 16 MiB"),
                Arguments.of("sudo", "printf '%s ' $m; " + endless, answered + "a status line of more than 4 KiB"),
                Arguments.of(
                        "sudo", "printf '%s begin\\n%s end 99999999999\\n' $m $m", answered + "the invalid status"),
                Arguments.of("sudo", manyLines, "/etc/os-release on the node is larger than 64 KiB"),
                Arguments.of(
                        "sudo", os + manyLines.replace("in 1 ", "in "), answered + "more than 2 MiB while reading"));
    }

    @ParameterizedTest
    @MethodSource
    void oneHostileHostDoesNotStopTheOtherNine(String program, String answer, String message) throws Exception {
        for (int i = 0; i < HOSTS; i++) {
            host(i == 3 ? program : "", answer);
        }
        Path printed = scratch.resolve("printed");

        Process suil = SuilCommand.in(scratch, scratch)
                .with("JAVA_TOOL_OPTIONS", "-Xmx256m")
                .start(printed, "apply", "--all", "--parallel", "10", "--keep-going", "--confirm");

        assertThat(suil.waitFor(5, TimeUnit.MINUTES)).isTrue();
        String text = Files.readString(printed);
        assertThat(suil.exitValue()).as(text).isEqualTo(1);
        assertThat(text).contains("9 changed, 1 failed").contains("host-3 failed: " + message);
        assertThat(hosts)
                .filteredOn(host -> Files.exists(host.root().resolve("motd")))
                .hasSize(HOSTS - 1);
    }

    @Test
    void aHostOfAnotherOsFamilyIsRefusedBeforeAnythingIsChanged() throws IOException {
        host("", "");
        write("facts/host-0/suil.yaml", "family: alpine\nrelease: '3.20'\n");

        for (String how : List.of("--dry-run", "--confirm")) {
            SuilCommand.Result refused = suil("apply", "--all", how);

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("os.changed", "'alpine'", "suil facts --node host-0");
            assertThat(hosts.get(0).root().resolve("motd")).doesNotExist();
        }

        assertThat(suil("facts", "--node", "host-0").exit()).isZero();
        assertThat(suil("apply", "--all", "--confirm").exit()).isZero();
        assertThat(hosts.get(0).root().resolve("motd")).exists();
    }

    private SuilCommand.Result suil(String... arguments) {
        return SuilCommand.in(scratch, scratch).run(arguments);
    }

    /** Adds a host. It uses its own {@code program}, unless that is empty. */
    private void host(String program, String answer) throws IOException {
        Path programs = Files.createDirectories(scratch.resolve("programs").resolve("" + hosts.size()));
        if (!program.isEmpty()) {
            Path file = programs.resolve(program);
            Files.writeString(file, "#!/bin/sh\n" + (program.equals("sudo") ? SUDO : "") + answer + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        EmbeddedNode host = EmbeddedNode.builder()
                .environment("PATH", programs + ":/usr/sbin:/usr/bin:/sbin:/bin")
                .start();
        // suil reads this file with 'head'.
        write(host.root() + "/var/lib/suil/state.json", "{\"format\":3}");
        StringBuilder data = new StringBuilder("role: web\nsite: {root: " + host.root() + "}\n");
        data.append("deployment:\n  ssh_config_file: /dev/null\n");
        host.deployment()
                .forEach((name, value) -> data.append("  " + name + ": ")
                        .append(name.equals("sudo") && program.equals("sudo") ? "yes" : value)
                        .append('\n'));
        write("data/common.yaml", "deployment: {}\n");
        write("data/roles/web.yaml", "modules: [site]\n");
        write("data/nodes/host-" + hosts.size() + ".yaml", data.toString());
        write("modules/site/module.yaml", "resources:\n  - {file: \"{{ root }}/motd\", content: hello}\n");
        hosts.add(host);
    }

    private void write(String file, String text) throws IOException {
        Path path = scratch.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
