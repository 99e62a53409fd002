package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.removal.SuilLogin;
import dev.suil.resource.ResourceType.BadResource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A public SSH key as a line of {@code authorized_keys} or {@code known_hosts}.
 *
 * @param blob the encoded key, which identifies it
 * @param line the whole line, with options or hostnames before the key, and a comment after it
 */
public record SshKey(String blob, String line) {

    private static final Pattern KEY = Pattern.compile(
            "(?s)(?:(.*?)[ \\t]+)?"
                    + "((?:ssh-|ecdsa-sha2-|sk-ssh-|sk-ecdsa-)[A-Za-z0-9@.-]+)[ \\t]+(AAAA[A-Za-z0-9+/]+={0,3})(?:[ \\t]+(.*))?");

    private static final int BEFORE = 1;
    private static final int TYPE = 2;
    private static final int BLOB = 3;
    private static final int COMMENT = 4;

    /** Finds the key in a line from a key file; empty if there is none. */
    public static Optional<SshKey> find(String line) {
        Matcher matcher = KEY.matcher(line.strip());
        return matcher.matches() ? Optional.of(new SshKey(matcher.group(BLOB), line.strip())) : Optional.empty();
    }

    /** Parses the key in {@code text}, which has the format of a {@code .pub} file from {@code ssh-keygen}. */
    public static SshKey of(String text, String options) {
        if (text.strip().chars().anyMatch(c -> c < ' ' && c != '\t')
                || options.chars().anyMatch(c -> c < ' ')) {
            throw new BadResource(Messages.text("SshKey.multiline"));
        }
        SshKey key = find(text).orElseThrow(() -> new BadResource(Messages.text("SshKey.notSshPublicKey")));
        return options.isEmpty() ? key : new SshKey(key.blob, options + " " + key.line);
    }

    /** The lines of {@code texts} that are neither empty nor comments. */
    static Stream<String> lines(List<String> texts) {
        return texts.stream()
                .flatMap(String::lines)
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"));
    }

    /** The text before the key: its options or hostnames. */
    public String before() {
        return part(BEFORE);
    }

    /** The key type, such as {@code ssh-ed25519}. */
    String type() {
        return part(TYPE);
    }

    private String part(int group) {
        Matcher matcher = KEY.matcher(line);
        return matcher.matches() && matcher.group(group) != null ? matcher.group(group) : "";
    }

    /** The key as shown to the user: its type, its last characters, and its comment. */
    public String shown() {
        return (type() + " ..." + blob.substring(Math.max(0, blob.length() - 8)) + " " + part(COMMENT)).strip();
    }

    /** Like {@link #shown}, after its options. */
    public String withOptions() {
        return (before() + " " + shown()).strip();
    }

    /** As {@code ssh-keygen -l} and sshd print it. */
    String fingerprint() {
        return SuilLogin.fingerprint(blob);
    }

    /** The last characters of the key: short enough to read, but still unique. */
    String name() {
        return "..." + blob.substring(Math.max(0, blob.length() - 16));
    }
}
