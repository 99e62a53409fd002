package dev.suil.internal.types.account;

import dev.suil.internal.step.Work;
import dev.suil.internal.types.contract.AdaptsToOthers;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Footprint;
import dev.suil.resource.Need;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The public keys of a host, for SSH clients.
 *
 * @param host the host as in {@code known_hosts}, in lower case: {@code git.example.com} or {@code [git.example.com]:2222}
 * @param keys its keys; other keys of the same types are removed. Empty to remove all keys of the host
 */
public record KnownHostResource(KeyFile file, String host, List<SshKey> keys) implements AdaptsToOthers {

    /** The system-wide file that every user's SSH client reads. */
    public static final KeyFile GLOBAL = new KeyFile("root", "/etc/ssh/ssh_known_hosts");

    private static final String HASHED = "|1|";

    public KnownHostResource {
        keys = List.copyOf(keys);
    }

    @Override
    public ResourceId id() {
        return new ResourceId("known_host", host + (file.equals(GLOBAL) ? "" : " in " + file.shown()));
    }

    @Override
    public Set<Fact<?, ?>> reads() {
        return file.reads();
    }

    @Override
    public Footprint footprint() {
        return file.footprint().and(new Footprint(KnownHostRemoval.claims(file, host, keys)));
    }

    @Override
    public List<PathAttributes> pathAttributes() {
        return file.pathAttributes();
    }

    @Override
    public List<Need> needs() {
        return keys.isEmpty() ? List.of() : file.needs();
    }

    @Override
    public Work work(Facts facts, boolean force) {
        return file.plan(this::edit, facts, force);
    }

    KeysEdit edit(List<String> lines) {
        Set<String> types = keys.stream().map(SshKey::type).collect(Collectors.toSet());
        List<SshKey> missing = new ArrayList<>(keys);
        List<String> removed = new ArrayList<>();
        List<String> added = new ArrayList<>();
        for (String line : lines) {
            SshKey key = SshKey.find(line).orElse(null);
            if (key == null || !names(key.before(), host)) {
                continue;
            } else if (keys.stream().anyMatch(wanted -> wanted.blob().equals(key.blob()))) {
                missing.removeIf(wanted -> wanted.blob().equals(key.blob()));
            } else if (keys.isEmpty() || types.contains(key.type())) {
                removed.add(line);
                String others = Arrays.stream(key.before().split(","))
                        .filter(name -> !names(name, host))
                        .collect(Collectors.joining(","));
                if (!others.isEmpty()) {
                    added.add(others + key.line().substring(key.before().length()));
                }
            }
        }
        missing.forEach(key -> added.add(host + " " + key.type() + " " + key.blob()));
        return new KeysEdit(removed, added, false);
    }

    /**
     * Whether {@code field}, a list of names or one hashed name, contains {@code host}. Lines with a marker such as
     * {@code @cert-authority} are not host keys.
     */
    static boolean names(String field, String host) {
        return field.startsWith(HASHED)
                ? isHashOf(field.substring(HASHED.length()).split("\\|"), host)
                : !field.startsWith("@")
                        && List.of(field.toLowerCase(Locale.ROOT).split(",")).contains(host);
    }

    private static boolean isHashOf(String[] saltAndHash, String host) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(saltAndHash[0]), mac.getAlgorithm()));
            return saltAndHash.length == 2
                    && MessageDigest.isEqual(
                            Base64.getDecoder().decode(saltAndHash[1]),
                            mac.doFinal(host.getBytes(StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has HMAC-SHA-1", e);
        }
    }
}
