package dev.suil.testkit.ssh;

import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.Transport;
import dev.suil.ssh.internal.transport.openssh.OpenSshConnector;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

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
