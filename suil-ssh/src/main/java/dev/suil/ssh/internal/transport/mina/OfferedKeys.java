package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.support.text.Messages;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.settings.GivenCredentials;
import dev.suil.ssh.internal.transport.config.SshConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.sshd.client.auth.pubkey.KeyAgentIdentity;
import org.apache.sshd.client.auth.pubkey.KeyPairIdentity;
import org.apache.sshd.client.auth.pubkey.PublicKeyIdentity;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKey;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.NamedFactory;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.signature.Signature;
import org.apache.sshd.common.signature.SignatureFactoriesHolder;
import org.apache.sshd.common.signature.SignatureFactoriesManager;
import org.apache.sshd.common.util.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * The keys to offer to one host: first {@code ssh_key}, then those from the ssh configuration, then the agent's other
 * keys. A host disconnects after a few attempts, so likely keys come first and none is offered twice. By default, MINA
 * would offer all agent keys first.
 */
final class OfferedKeys implements AutoCloseable {

    private final Target target;
    private final Supplier<@Nullable String> passphrase;
    private final @Nullable Agent agent;
    /** The agent's keys, by fingerprint. */
    private final Map<String, KeyAgentIdentity> agentKeys = new LinkedHashMap<>();
    /** The keys that were read before connecting. */
    private final Map<Path, KeyPair> opened = new LinkedHashMap<>();
    /** The keys from memory, by their name in messages. */
    private final Map<String, KeyPair> given = new LinkedHashMap<>();

    private final List<String> tried = new CopyOnWriteArrayList<>();
    private final List<String> skipped = new CopyOnWriteArrayList<>();
    private volatile boolean agentRefused;

    /**
     * Connects to the agent and reads the key named by {@code ssh_key}.
     *
     * @throws TransportException if that key cannot be used
     */
    OfferedKeys(Target target, Supplier<@Nullable String> passphrase, @Nullable String ofNode)
            throws TransportException {
        if (ofNode != null) {
            String name = Messages.text("OfferedKeys.ofData");
            given.put(name, PrivateKeys.of(name, ofNode, passphrase));
        }
        List<GivenCredentials.PrivateKey> keys = target.credentials().keys();
        for (int i = 0; i < keys.size(); i++) {
            String name = Messages.text("OfferedKeys.ofProgram", i + 1);
            given.put(name, PrivateKeys.of(name, keys.get(i).text(), keys.get(i)::passphrase));
        }
        this.target = target;
        this.passphrase = passphrase;
        this.agent = connectToAgent();
        Path key = target.key();
        try {
            if (key != null && inAgent(key).isEmpty()) {
                openOneOf(List.of(key));
            }
        } catch (TransportException e) {
            close();
            throw e;
        }
    }

    /** Throws if there are files, and none of them can be read. */
    void openOneOf(List<Path> files) throws TransportException {
        TransportException failure = null;
        for (Path file : files) {
            try {
                opened.put(file, PrivateKeys.read(file, passphrase));
                return;
            } catch (TransportException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Whether the agent did not sign with a key that the host accepts, as after {@code ssh-add -h}. */
    boolean agentRefused() {
        return agentRefused;
    }

    /** Authenticates with the keys of the session's {@link Attempt}. */
    static final class Factory extends UserAuthPublicKeyFactory {

        @Override
        public UserAuthPublicKey createUserAuth(ClientSession session) {
            return new UserAuthPublicKey() {
                @Override
                protected Iterator<PublicKeyIdentity> createPublicKeyIterator(
                        ClientSession session, SignatureFactoriesManager signatures) {
                    Attempt attempt = Attempt.of(session);
                    return attempt == null ? Collections.emptyIterator() : attempt.keys.offer(session);
                }

                @Override
                public void signalAuthMethodFailure(
                        ClientSession session, String service, boolean partial, List<String> methods, Buffer buffer)
                        throws Exception {
                    super.signalAuthMethodFailure(session, service, partial, methods, buffer);
                    Attempt attempt = Attempt.of(session);
                    if (attempt != null && partial) {
                        attempt.wanted = List.copyOf(methods);
                    }
                }
            };
        }
    }

    /** The keys offered so far, for messages. */
    List<String> tried() {
        return tried;
    }

    /** Whether an agent is running but has no keys, for example because they have expired. */
    boolean agentIsEmpty() {
        return agent != null && agentKeys.isEmpty();
    }

    /** The keys that could not be offered, and why. */
    List<String> skipped() {
        return skipped;
    }

    /**
     * Whether the ssh configuration allows an authentication method. If not, the reason is added to {@link #skipped}.
     *
     * @param option the option that turns the method off
     */
    boolean mayUse(String method, String option) {
        SshConfig config = target.config();
        String forbidding;
        if (config.isOff(option.toLowerCase(Locale.ROOT))) {
            forbidding = option;
        } else if (!config.allows("preferredauthentications", method)) {
            forbidding = "PreferredAuthentications";
        } else if (!method.equals(Factory.NAME) && "0".equals(config.text("numberofpasswordprompts"))) {
            forbidding = "NumberOfPasswordPrompts";
        } else {
            return true;
        }
        skipped.add(Messages.text("OfferedKeys.forbidden", method, forbidding));
        return false;
    }

    @Override
    public void close() {
        if (agent != null) {
            try {
                agent.close();
            } catch (IOException e) {
                // the agent is no longer needed
            }
        }
    }

    private record Offer(String label, PublicKeyIdentity identity, PublicKey shown) {

        Offer(String label, PublicKeyIdentity identity) {
            this(label, identity, identity.getKeyIdentity().getPublic());
        }
    }

    private Iterator<PublicKeyIdentity> offer(ClientSession session) {
        if (!mayUse(Factory.NAME, "PubkeyAuthentication")) {
            return Collections.emptyIterator();
        }
        // before OpenSSH 8.5, the option had another name
        String option = target.config().text("pubkeyacceptedkeytypes") == null
                ? "PubkeyAcceptedAlgorithms"
                : "PubkeyAcceptedKeyTypes";
        List<NamedFactory<Signature>> allowed = Algorithms.allowed(target, option, session.getSignatureFactories());
        Set<String> seen = new HashSet<>();
        Stream<Offer> ofFiles = Stream.concat(Stream.ofNullable(target.key()), target.identityFiles().stream())
                .flatMap(file -> fromFile(file, session));
        Stream<Offer> ofAgent = target.config().identitiesOnly()
                ? Stream.empty()
                : agentKeys.values().stream().map(OfferedKeys::fromAgent);
        Stream<Offer> ofMemory = given.entrySet().stream()
                .map(key -> new Offer(key.getKey(), new KeyPairIdentity(session, session, key.getValue())));
        Iterator<Offer> offers = Stream.concat(Stream.concat(ofMemory, ofFiles), ofAgent)
                .filter(offer -> seen.add(fingerprint(offer.shown())) && isUsable(offer, allowed, option))
                .iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return offers.hasNext();
            }

            @Override
            public PublicKeyIdentity next() {
                Offer offer = offers.next();
                tried.add(offer.label());
                return new Signer(offer.identity(), offer.shown(), allowed, () -> agentRefused = true);
            }
        };
    }

    private boolean isUsable(Offer offer, List<NamedFactory<Signature>> allowed, String option) {
        String type = KeyUtils.getKeyType(offer.shown());
        if (HostKeyCheck.isTooShort(offer.shown(), target.config())) {
            skipped.add(Messages.text("OfferedKeys.forbidden", offer.label(), "RequiredRSASize"));
        } else if (Algorithms.signs(allowed, type)) {
            return true;
        } else if (Algorithms.signs(Algorithms.allSignatures(), type)) {
            skipped.add(Messages.text("OfferedKeys.forbidden", offer.label(), option));
        } else {
            skipped.add(Messages.text("OfferedKeys.unsupportedType", offer.label(), type));
        }
        return false;
    }

    /** Offers the key with each of its certificates, then the key alone. */
    private Stream<Offer> fromFile(Path file, ClientSession session) {
        // try the agent first, because it needs no passphrase
        Optional<Offer> key = inAgent(file)
                .map(OfferedKeys::fromAgent)
                .or(() -> read(file)
                        .map(pair -> new Offer(file.toString(), new KeyPairIdentity(session, session, pair))));
        return key.stream()
                .flatMap(plain -> Stream.concat(
                        Stream.concat(Stream.of(beside(file, "-cert.pub")), target.config().certificateFiles().stream())
                                .flatMap(certificate -> certified(plain, certificate)),
                        Stream.of(plain)));
    }

    private Optional<KeyPair> read(Path file) {
        if (opened.containsKey(file)) {
            return Optional.of(opened.get(file));
        }
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PrivateKeys.read(file, passphrase));
        } catch (TransportException e) {
            skipped.add(e.getMessage());
            return Optional.empty();
        }
    }

    private static Stream<Offer> certified(Offer plain, Path file) {
        PublicKey key = plain.identity().getKeyIdentity().getPublic();
        return KeyHeader.of(file)
                .flatMap(OfferedKeys::publicKey)
                .filter(found -> found instanceof OpenSshCertificate certificate
                        && KeyUtils.compareKeys(certificate.getCertPubKey(), key))
                .map(found ->
                        new Offer(Messages.text("OfferedKeys.withCertificate", plain.label()), plain.identity(), found))
                .stream();
    }

    /**
     * A key from a file or an agent, limited to the allowed algorithms.
     *
     * @param shown the public key, or a certificate for hosts that trust its authority instead of the key
     */
    private record Signer(
            PublicKeyIdentity key, PublicKey shown, List<NamedFactory<Signature>> algorithms, Runnable agentRefuses)
            implements PublicKeyIdentity, SignatureFactoriesHolder {

        @Override
        public KeyPair getKeyIdentity() {
            return new KeyPair(shown, null);
        }

        @Override
        public List<NamedFactory<Signature>> getSignatureFactories() {
            return algorithms;
        }

        @Override
        public Map.Entry<String, byte[]> sign(SessionContext session, String algorithm, byte[] data) throws Exception {
            // an agent can hold the certificate itself
            boolean whole = key.getKeyIdentity().getPublic() instanceof OpenSshCertificate;
            String own = whole ? algorithm : algorithm.replace(Algorithms.CERTIFIED, "");
            try {
                return Map.entry(algorithm, key.sign(session, own, data).getValue());
            } catch (IOException e) {
                if (key instanceof KeyAgentIdentity) {
                    agentRefuses.run();
                }
                throw e;
            }
        }
    }

    private static Offer fromAgent(KeyAgentIdentity key) {
        String comment = key.getComment();
        String name = comment.isEmpty() ? fingerprint(key.getKeyIdentity().getPublic()) : comment;
        return new Offer(Messages.text("OfferedKeys.agentKey", name), key);
    }

    /** The agent's key whose public key is in this file, or in the {@code .pub} file next to it. */
    private Optional<KeyAgentIdentity> inAgent(Path file) {
        if (agentKeys.isEmpty()) {
            return Optional.empty();
        }
        return KeyHeader.withPublicKey(file)
                .flatMap(candidate -> publicKey(candidate).stream())
                .flatMap(key -> Stream.ofNullable(agentKeys.get(fingerprint(key))))
                .findFirst();
    }

    private static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** The public key or certificate; empty if MINA cannot read it. */
    private static Optional<PublicKey> publicKey(KeyHeader header) {
        if (header.publicKey().isEmpty()) {
            return Optional.empty();
        }
        try {
            String line = header.type() + " " + header.publicKey();
            return Optional.ofNullable(PublicKeyEntry.parsePublicKeyEntry(line).resolvePublicKey(null, null, null));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private @Nullable Agent connectToAgent() {
        Path socket = target.agent();
        if (socket == null) {
            return null;
        }
        try {
            Agent connected = new Agent(socket);
            for (Map.Entry<PublicKey, String> key : connected.getIdentities()) {
                agentKeys.put(fingerprint(key.getKey()), new KeyAgentIdentity(connected, key.getKey(), key.getValue()));
            }
            return connected;
        } catch (IOException | RuntimeException e) {
            skipped.add(Messages.text("OfferedKeys.agentSilent", socket, e.getMessage()));
            return null;
        }
    }

    private static String fingerprint(PublicKey key) {
        return KeyUtils.getFingerPrint(key);
    }
}
