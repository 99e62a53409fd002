package dev.suil.ssh.internal.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.state.memory.HostMemory;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import dev.suil.ssh.TransportException;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the wait for the host's state, with a stand-in for {@code sync}. */
@Tag(Tier.CI)
@Tag(Subject.CONNECTIONS)
@Needs(linux = true)
final class BusyDiskTest {

    private static final Elevation NONE = new Elevation(false, null, null);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    @Test
    void diskThatHangsIsNotReportedAsALostConnection() throws Exception {
        ShellConnection host = withSync("exec tail -f /dev/null");

        // On a slow machine, taking the lock can already pass the limit.
        assertThatThrownBy(() -> {
                    try (ApplyChannel channel = ApplyChannel.open(host, NONE, "me", Duration.ofSeconds(1))) {
                        channel.remember(HostMemory.NONE);
                    }
                })
                .isInstanceOf(TransportException.class)
                .hasMessage("there was no answer within 1 s");
        assertThat(folder.resolve("state.json")).doesNotExist();
    }

    @Test
    void shellThatIsKilledDuringTheWaitIsALostConnection() throws Exception {
        try (ApplyChannel channel = ApplyChannel.open(withSync("kill -KILL 0").likeSshd(), NONE, "me")) {
            assertThatThrownBy(() -> channel.remember(HostMemory.NONE)).hasMessage("the connection was lost");
        }
    }

    @Test
    void countdownToTheUndoPausesOnlyWhileTheHostWaitsForItsDisk() throws Exception {
        Path seen = folder.resolve("seen");
        String file = Sh.quote(folder.resolve("file").toString());
        ShellConnection host = withSync("cat \"$SUIL_NODE_STATE\"/undo.*/idle >" + Sh.quote(seen.toString()) + "; :");
        try (ApplyChannel channel = ApplyChannel.open(host, NONE, "me")) {
            channel.protect(LIMIT);
            Operation write = Operation.of("write", "echo new >" + file);
            channel.send(new Request(
                    0,
                    Request.Kind.RESOURCE,
                    write,
                    LIMIT,
                    List.of(),
                    List.of(),
                    List.of("file " + file),
                    List.of(),
                    Request.Entries.NONE));
            assertThat(channel.await(started -> {}).status()).isZero();
            Files.delete(seen);

            channel.remember(HostMemory.NONE);

            assertThat(seen).isEmptyFile();
            try (DirectoryStream<Path> undo = Files.newDirectoryStream(folder, "undo.*")) {
                assertThat(undo.iterator().next().resolve("idle")).hasContent("yes");
            }
            channel.confirm();
        }
    }

    private ShellConnection withSync(String script) throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Path sync = Files.writeString(bin.resolve("sync"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(sync, PosixFilePermissions.fromString("rwx------"));
        return new ShellConnection("/bin/sh", "/bin/sh", folder).with("PATH", bin + ":" + System.getenv("PATH"));
    }
}
