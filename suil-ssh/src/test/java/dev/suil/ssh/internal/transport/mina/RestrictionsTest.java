package dev.suil.ssh.internal.transport.mina;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Value;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.workspace.DeploymentReader;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.ssh.internal.transport.config.SshConfigReader;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that a server on 127.0.0.1, or an older ssh, cannot show. Nothing connects. */
@Tag(Tier.VERIFY)
class RestrictionsTest {

    @TempDir
    Path folder = Path.of("");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ChannelTimeout session=5m",
                "ChannelTimeout x11-connection=1m *=5m",
                "ChannelTimeout global=1h",
                "RefuseConnection gone",
                "CanonicalizeFallbackLocal no",
                "RekeyLimit 1M",
                "ProxyUseFdpass yes\nProxyCommand nc -F %h %p"
            })
    void optionThatOnlySshCanFollowIsNamed(String lines) throws IOException {
        assertThatThrownBy(target(lines)::requireSupport)
                .hasMessageContaining(lines.substring(0, lines.indexOf(' ')))
                .isInstanceOfSatisfying(
                        TransportException.class,
                        refused -> assertThat(refused.hint()).contains("connector: openssh"));
        Target harmless = target("ChannelTimeout x11-connection=1m session=0\nProxyUseFdpass yes");
        assertThatCode(harmless::requireSupport).doesNotThrowAnyException();
    }

    @Test
    void otherKeyForTheAddressIsRefusedOnlyWithCheckHostIp() throws Exception {
        JdkKeys.register();
        KeyPairGenerator keys = KeyPairGenerator.getInstance("Ed25519");
        PublicKey key = keys.generateKeyPair().getPublic();
        Path known = Files.writeString(
                folder.resolve("known_hosts"),
                "web %s\n192.0.2.7 %s\n"
                        .formatted(
                                HostKeyCheck.plain(key),
                                HostKeyCheck.plain(keys.generateKeyPair().getPublic())));
        InetAddress address = InetAddress.getAllByName("192.0.2.7")[0];
        String files = "UserKnownHostsFile " + known;
        HostKeyCheck strict = new HostKeyCheck(target(files + "\nCheckHostIP yes"));

        new HostKeyCheck(target(files)).verify(key, address);
        strict.verify(key, InetAddress.getAllByName("192.0.2.8")[0]);
        assertThatThrownBy(() -> strict.verify(key, address)).hasMessageContainingAll("CheckHostIP", known + ":2");
    }

    private Target target(String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("config"), lines + "\n");
        return new Target(
                "web",
                DeploymentReader.read(
                        "web", new Mapping(new ArrayEntries.Builder<Value>().build(), Origin.file("data"))),
                GivenCredentials.OF_USER,
                ChildEnvironment.withoutWorkspace(),
                new SshConfigReader("/does/not/exist/ssh", Map.of(), ChildEnvironment.withoutWorkspace())
                        .read("web", null, null, file),
                false,
                null,
                null);
    }
}
