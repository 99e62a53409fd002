package dev.suil.internal.types.account;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a user.
 *
 * @param name the login name
 * @param password true to read the password too; only then is {@code /etc/shadow} read
 */
public record UserKey(String name, boolean password) {

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UserKey that && name.equals(that.name) && password == that.password;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, password);
    }

    @Override
    public String toString() {
        return name;
    }
}
