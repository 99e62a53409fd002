package dev.suil.ssh.internal.settings;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.ssh.SshCredentials;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@link SshCredentials}.
 *
 * @param isOfUser whether {@code ~/.ssh}, {@code /etc/ssh} and the agent are used
 */
public record GivenCredentials(boolean isOfUser, List<PrivateKey> keys, String knownHosts) implements SshCredentials {

    public static final GivenCredentials OF_USER = new GivenCredentials(true, List.of(), "");

    /** The text of a private key, and its passphrase if it has one. Neither {@code toString} nor Jackson shows them. */
    public record PrivateKey(String text, @Nullable String passphrase) {

        @JsonValue
        @Override
        public String toString() {
            return "***";
        }
    }

    public static GivenCredentials of(SshCredentials credentials) {
        return (GivenCredentials) Objects.requireNonNull(credentials, "credentials");
    }

    @Override
    public GivenCredentials withKey(String text) {
        return withKey(text, null);
    }

    @Override
    public GivenCredentials withKey(String text, @Nullable String passphrase) {
        if (!text.contains("PRIVATE KEY-----")) {
            throw new IllegalArgumentException(Messages.text("SshCredentials.noKey"));
        }
        List<PrivateKey> more = new ArrayList<>(keys);
        more.add(new PrivateKey(text, passphrase));
        return new GivenCredentials(isOfUser, List.copyOf(more), knownHosts);
    }

    @Override
    public GivenCredentials withKnownHosts(String text) {
        List<String> lines = TextFiles.plain(text).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).matches("|#.*|(@\\S+\\s+)?\\S+\\s+\\S+\\s+AAAA.*")) {
                throw new IllegalArgumentException(Messages.text("SshCredentials.noKnownHost", i + 1));
            }
        }
        return new GivenCredentials(isOfUser, keys, knownHosts + String.join("\n", lines) + "\n");
    }

    @JsonValue
    @Override
    public String toString() {
        return "SshCredentials[ofUser=" + isOfUser + ", keys=" + keys.size() + "]";
    }
}
