package dev.suil.resource;

/**
 * The value of a {@linkplain dev.suil.diff.PossibleResources.Item#fields field} that is not known without the host, or without the key of a secret.
 *
 * @param text the known parts, with a name in place of each unknown part: {@code listen <host.ipv4.address>}
 * @param reason why it is not known
 */
public record UnknownField(String text, String reason) {

    @Override
    public String toString() {
        return text;
    }
}
