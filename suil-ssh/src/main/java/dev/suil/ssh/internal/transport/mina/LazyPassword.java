package dev.suil.ssh.internal.transport.mina;

import dev.suil.internal.workspace.Deployment.Credential;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.sshd.client.auth.password.PasswordIdentityProvider;
import org.apache.sshd.common.session.SessionContext;
import org.jspecify.annotations.Nullable;

/**
 * A password or passphrase that is decrypted once, when it is first needed. MINA asks for it on its own threads, where
 * an exception would be lost. So the exception is stored, and {@link #check} throws it. Thread-safe.
 */
final class LazyPassword implements Supplier<@Nullable String>, PasswordIdentityProvider {

    private final @Nullable Credential credential;
    private final Function<Credential, String> decrypt;
    private @Nullable String plain;
    private @Nullable RuntimeException failure;

    /** @param credential null if none is set */
    LazyPassword(@Nullable Credential credential, Function<Credential, String> decrypt) {
        this.credential = credential;
        this.decrypt = decrypt;
    }

    boolean isSet() {
        return credential != null;
    }

    /** The plain text; null if there is no credential, or if it cannot be decrypted. */
    @Override
    public synchronized @Nullable String get() {
        if (plain == null && failure == null && credential != null) {
            try {
                plain = decrypt.apply(credential);
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        return plain;
    }

    /** Rethrows the exception if decryption failed. */
    synchronized void check() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Supplies the password for {@code password} authentication. */
    @Override
    public Iterable<String> loadPasswords(SessionContext session) {
        return () -> {
            String password = get();
            return (password == null ? List.<String>of() : List.of(password)).iterator();
        };
    }
}
