package dev.suil.ssh.internal.transport.mina;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import org.apache.sshd.common.cipher.BuiltinCiphers;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.mac.BuiltinMacs;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.shell.UnknownCommandFactory;

/**
 * An SSH server on 127.0.0.1 that accepts one new key and runs no command. A login to it loads the classes of the SSH
 * client, so that a class archive can hold them.
 */
public final class WarmupHost implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";

    private final SshServer server;
    private final Path key;
    private final Path knownHosts;

    /** Starts the server, and writes the client's files into {@code folder}. */
    public WarmupHost(Path folder) throws IOException, GeneralSecurityException {
        JdkKeys.register();
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        key = Files.createFile(
                folder.resolve("id_ed25519"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = Files.newOutputStream(key)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "", null, out);
        }
        // The algorithms are listed, because MINA takes almost a second to detect them.
        server = ServerBuilder.builder()
                .keyExchangeFactories(List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.curve25519)))
                .cipherFactories(List.of(BuiltinCiphers.aes128gcm))
                .macFactories(List.of(BuiltinMacs.hmacsha256etm))
                .signatureFactories(List.of(BuiltinSignatures.ed25519))
                .build();
        server.setHost(ADDRESS);
        server.setKeyPairProvider(KeyPairProvider.wrap(pair));
        server.setPublickeyAuthenticator((user, offered, session) -> KeyUtils.compareKeys(offered, pair.getPublic()));
        server.setCommandFactory(UnknownCommandFactory.INSTANCE);
        server.start();
        knownHosts = Files.writeString(
                folder.resolve("known_hosts"),
                "[" + ADDRESS + "]:" + server.getPort() + " " + PublicKeyEntry.toString(pair.getPublic()) + "\n");
    }

    /** The {@code deployment} settings for this server. They use none of the user's own files. */
    public Map<String, String> deployment() {
        return Map.of(
                "ssh_host",
                ADDRESS,
                "ssh_port",
                String.valueOf(server.getPort()),
                "ssh_key",
                key.toString(),
                "ssh_known_hosts_file",
                knownHosts.toString(),
                "ssh_config_file",
                "/dev/null",
                "ssh_allow_agent",
                "false",
                "ssh_look_for_keys",
                "false");
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
