package dev.suil.internal.yaml;

import dev.suil.data.KeyPath;
import dev.suil.data.Origin;
import dev.suil.data.Secret;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.SecretSyntax;

/** The position of a secret in the text of a file, so that only the secret is replaced. */
public sealed interface SecretSpan {

    /** The location of its tag. */
    Origin place();

    /** The key path, without list positions. */
    KeyPath path();

    /** The index of its first char in the text, without the byte order mark. */
    int from();

    /** The index after its last char. */
    int to();

    /**
     * An encrypted secret.
     *
     * @param inFlow whether it is inside a list or mapping in brackets
     * @param afterTag the part of the span that is an anchor or a comment, with the space before it
     */
    record Encrypted(
            Origin place,
            KeyPath path,
            int from,
            int to,
            boolean inFlow,
            Secret secret,
            SecretSyntax syntax,
            String afterTag)
            implements SecretSpan {}

    /** A secret from the environment: {@code !ENV} and the name of a variable. */
    record Variable(Origin place, KeyPath path, int from, int to, String name) implements SecretSpan {
        public Secret secret() {
            return EnvironmentSecret.of(name, place);
        }
    }

    /**
     * A secret in plain text, while the file is edited: {@code !SECRET} with a string after it. {@code toString} does
     * not show the string.
     *
     * @param text the parsed string
     */
    record Plain(Origin place, KeyPath path, int from, int to, String text) implements SecretSpan {
        @Override
        public String toString() {
            return "plain secret at " + place;
        }
    }
}
