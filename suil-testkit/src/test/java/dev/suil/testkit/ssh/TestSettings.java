package dev.suil.testkit.ssh;

import dev.suil.internal.workspace.Deployment;
import dev.suil.internal.workspace.Deployment.Credential;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds connection settings. The defaults are as strict as possible and use nothing from this machine. */
final class TestSettings {

    private String host;
    private @Nullable Integer port;
    private @Nullable String user;
    private final List<String> knownHosts = new ArrayList<>();
    private @Nullable String key;
    private @Nullable String keyPassword;
    private @Nullable String password;
    private @Nullable String pin;
    private @Nullable String configFile = "/dev/null";
    private @Nullable String jump;
    private boolean acceptUnknown;
    private boolean agent;
    private boolean forwardAgent;
    private int retries;
    private Duration timeout = Duration.ofSeconds(20);
    private Duration keepalive = Duration.ofSeconds(15);

    private TestSettings(String host, @Nullable Integer port, @Nullable String user) {
        this.host = host;
        this.port = port;
        this.user = user;
    }

    static TestSettings to(String host, int port, String user) {
        return new TestSettings(host, port, user);
    }

    /** The settings from the {@code deployment} in a node's data. */
    static TestSettings of(Map<String, String> data) {
        TestSettings way = new TestSettings(
                Objects.requireNonNull(data.get("ssh_host")),
                Integer.parseInt(Objects.requireNonNull(data.get("ssh_port"))),
                Objects.requireNonNull(data.get("ssh_user")));
        way.key = data.get("ssh_key");
        way.knownHosts.add(Objects.requireNonNull(data.get("ssh_known_hosts_file")));
        return way;
    }

    /** A host that is defined only in an ssh configuration. */
    static TestSettings toNamed(String host) {
        return new TestSettings(host, null, null);
    }

    /** Uses a host name from the ssh configuration. */
    TestSettings named(String name) {
        host = name;
        port = null;
        return this;
    }

    TestSettings port(int number) {
        port = number;
        return this;
    }

    TestSettings key(@Nullable Path file) {
        key = file == null ? null : file.toString();
        return this;
    }

    TestSettings keyPassword(String text) {
        keyPassword = text;
        return this;
    }

    TestSettings password(String text) {
        password = text;
        return this;
    }

    TestSettings knownHosts(Path... files) {
        knownHosts.clear();
        List.of(files).forEach(file -> knownHosts.add(file.toString()));
        return this;
    }

    TestSettings pin(String hostKey) {
        pin = hostKey;
        return this;
    }

    TestSettings config(Path file) {
        configFile = file.toString();
        return this;
    }

    TestSettings jump(String hosts) {
        jump = hosts;
        return this;
    }

    TestSettings acceptUnknown() {
        acceptUnknown = true;
        return this;
    }

    TestSettings agent() {
        agent = true;
        return this;
    }

    TestSettings forwardAgent() {
        forwardAgent = true;
        return this;
    }

    TestSettings retries(int count) {
        retries = count;
        return this;
    }

    TestSettings timeout(Duration limit) {
        timeout = limit;
        return this;
    }

    TestSettings keepalive(Duration interval) {
        keepalive = interval;
        return this;
    }

    Deployment build() {
        return new Deployment(
                "node",
                Deployment.Connector.SSH,
                false,
                host,
                true,
                port,
                user,
                credential(password),
                key,
                null,
                credential(keyPassword),
                knownHosts,
                pin,
                acceptUnknown,
                agent,
                true,
                forwardAgent,
                configFile,
                jump,
                timeout,
                retries,
                Duration.ofMillis(1),
                Duration.ofMillis(5),
                keepalive,
                Deployment.Sudo.AUTO,
                null,
                null,
                Duration.ZERO,
                Duration.ZERO,
                true,
                null);
    }

    private static @Nullable Credential credential(@Nullable String plain) {
        return plain == null ? null : new Credential(plain, null);
    }
}
