package dev.suil.testkit.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.openssh.OpenSshConnector;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds {@code connector: openssh} to the tests of the built-in client. */
@Needs(linux = true, programs = "sshd")
@Tag(Tier.SUBJECT)
@Tag(Subject.CONNECTIONS)
class OpenSshConnectorTest {

    /** A connector that never asks the person who runs the tests. */
    static Transport unattended() {
        return new OpenSshConnector(Map.of(), ChildEnvironment.withoutWorkspace(), false);
    }

    @Nested
    class Contract extends OpenSshServerTest {
        /** ssh does not say which signal it was. */
        @Override
        int statusOfSignal(int number) {
            return 255;
        }

        @Test
        void inputThatIsWrittenJustBeforeTheCloseArrives() throws Exception {
            Path fifo = folder.resolve("fifo");
            try (Connection connection = connect(way())) {
                SshResult.run(connection, "mkfifo " + fifo).ok();
                try (Exec reader = connection.exec("cat " + fifo)) {
                    try (Exec writer = connection.exec("trap '' TERM HUP; exec 3>" + fifo + "; echo up; cat >&3")) {
                        assertThat(writer.stdout().read()).isEqualTo('u');
                        writer.stdin().write("last".getBytes(StandardCharsets.UTF_8));
                    }
                    assertThat(reader.stdout()).hasContent("last");
                }
            }
        }

        @Override
        Transport newConnector() {
            return unattended();
        }
    }

    @Nested
    class Configuration extends SshConfigurationTest {
        @Override
        Transport newConnector() {
            return unattended();
        }
    }

    @Nested
    class Unreachable extends UnreachableTest {
        @Override
        Transport newConnector() {
            return unattended();
        }
    }

    @Nested
    class WithAgent extends AgentTest {
        @Override
        Transport newConnector() {
            return unattended();
        }
    }
}
