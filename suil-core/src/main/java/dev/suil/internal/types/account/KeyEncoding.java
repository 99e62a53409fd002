package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.ResourceType.BadResource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Finds public keys that were damaged when they were copied. OpenSSH ignores such a key without a word. */
final class KeyEncoding {

    /** How many fields follow the name of the type. Each field starts with its length (RFC 4251). */
    private static final Map<String, Integer> FIELDS = Map.of(
            "ssh-ed25519", 1,
            "ssh-rsa", 2,
            "ssh-dss", 4,
            "ecdsa-sha2-nistp256", 2,
            "ecdsa-sha2-nistp384", 2,
            "ecdsa-sha2-nistp521", 2,
            "sk-ssh-ed25519@openssh.com", 2,
            "sk-ecdsa-sha2-nistp256@openssh.com", 3);

    private KeyEncoding() {}

    /** A text that does not even start like a key is accepted: tests of modules use such placeholders. */
    static SshKey checked(SshKey key) {
        Integer fields = FIELDS.get(key.type());
        if (fields == null || FIELDS.keySet().stream().noneMatch(type -> startsLike(key.blob(), type))) {
            return key;
        } else if (!startsLike(key.blob(), key.type()) || !isWhole(key.blob(), fields + 1)) {
            throw new BadResource(Messages.text("KeyEncoding.damaged", key.shown()));
        }
        return key;
    }

    private static boolean startsLike(String blob, String type) {
        byte[] name = ByteBuffer.allocate(Integer.BYTES + type.length())
                .putInt(type.length())
                .put(type.getBytes(StandardCharsets.US_ASCII))
                .array();
        String start = Base64.getEncoder().encodeToString(name).substring(0, name.length * 8 / 6);
        return blob.startsWith(start) || blob.length() > "AAAA".length() && start.startsWith(blob);
    }

    private static boolean isWhole(String blob, int fields) {
        if (blob.length() % 4 != 0 || blob.endsWith("===")) {
            return false;
        }
        ByteBuffer rest = ByteBuffer.wrap(Base64.getDecoder().decode(blob));
        for (int i = 0; i < fields; i++) {
            int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
            if (length < 0 || length > rest.remaining()) {
                return false;
            }
            rest.position(rest.position() + length);
        }
        return !rest.hasRemaining();
    }
}
