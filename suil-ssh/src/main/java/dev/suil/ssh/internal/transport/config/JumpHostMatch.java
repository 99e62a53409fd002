package dev.suil.ssh.internal.transport.config;

import dev.suil.internal.workspace.Deployment;
import dev.suil.ssh.Connection;
import dev.suil.ssh.Exec;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.ChangedHost;
import dev.suil.ssh.internal.transport.HostKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Recognises a node among the jump hosts. */
public final class JumpHostMatch {

    private static final String MARK = "suil-connection:";

    /** {@code SSH_CONNECTION} up to the server's port, if the client has the server's address. */
    private static final String FROM_ITSELF = "(\\S+) \\d+ \\1 ";

    private JumpHostMatch() {}

    /** @param open a connection with the settings of {@code node}, or with its bootstrap settings */
    public static ChangedHost of(Deployment node, Connection open, SshConfigReader configs) throws TransportException {
        SshConfig config = configs.lastRead(node);
        List<JumpHost> route = JumpHost.route(node, config, configs);
        List<String> addresses = new ArrayList<>(List.of(config.hostAndPort()));
        if (!route.isEmpty() && comesFromItself(open, config.port(), node.connectTimeout())) {
            addresses.add(route.get(route.size() - 1).config().hostAndPort());
        }
        return new ChangedHost(
                node.node(),
                List.copyOf(addresses),
                open instanceof HostKey.Shown shown ? shown.hostKey() : null,
                !route.isEmpty());
    }

    /** A reverse tunnel also ends in a connection from the host itself, but has another port on the jump host. */
    private static boolean comesFromItself(Connection open, int port, Duration limit) {
        try (Exec exec = open.exec("sh -c 'echo; echo " + MARK + "\"$SSH_CONNECTION\"'")) {
            exec.stdin().close();
            CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(exec::close);
            // A login script can print other lines, and its background job can keep the output open.
            return new BufferedReader(new InputStreamReader(exec.stdout(), StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> line.startsWith(MARK))
                    .findFirst()
                    .filter(line -> line.matches(MARK + FROM_ITSELF + port))
                    .isPresent();
        } catch (TransportException | IOException | UncheckedIOException e) {
            // The names and the host key still count.
            return false;
        }
    }

    /** @param shown the jump host's key; null if it is not known */
    public static boolean isSame(ChangedHost host, JumpHost jump, @Nullable HostKey shown) {
        return jump.address().host().equalsIgnoreCase(host.node())
                || host.addresses().stream().anyMatch(jump.config().hostAndPort()::equalsIgnoreCase)
                || (shown != null && shown.equals(host.key()));
    }
}
