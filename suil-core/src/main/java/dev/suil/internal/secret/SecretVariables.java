package dev.suil.internal.secret;

import dev.suil.internal.secret.SecretException.Kind;
import dev.suil.internal.support.text.Messages;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The values of the variables that {@code !ENV} names. */
public final class SecretVariables {

    public static final SecretVariables NONE = new SecretVariables(name -> null);

    private final Function<String, @Nullable String> source;

    public SecretVariables(Function<String, @Nullable String> source) {
        this.source = source;
    }

    /** @throws SecretException {@link Kind#NO_VALUE} if the variable has no value that can be used */
    String get(String name) {
        String value;
        try {
            value = source.apply(name);
        } catch (RuntimeException e) {
            throw missing(Messages.text("SecretVariables.unreadable", name, String.valueOf(e.getMessage())));
        }
        if (value == null) {
            throw missing(Messages.text("SecretVariables.notSet", name));
        } else if (value.isEmpty()) {
            throw missing(Messages.text("SecretVariables.empty", name));
        } else if (value.indexOf('\uFFFD') >= 0) { // Java's replacement for bytes that it cannot decode
            throw missing(Messages.text("SecretVariables.notUtf8", name));
        } else if (SopsFiles.isEncrypted(value)) {
            throw missing(Messages.text("SecretVariables.encrypted", name));
        }
        return value;
    }

    private static SecretException missing(String message) {
        return new SecretException(Kind.NO_VALUE, message);
    }
}
