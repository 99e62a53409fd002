package dev.suil.workspace;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** @deprecated use {@link dev.suil.OsFacts} */
@Deprecated
public record OsFacts(
        String family,
        String release,
        @Nullable String distribution,
        @Nullable String codename,
        @Nullable String arch) {

    /** The same facts in the type that replaces this one. */
    public dev.suil.OsFacts current() {
        return new dev.suil.OsFacts(family, release, distribution, codename, arch);
    }

    public String major() {
        return current().major();
    }

    public Map<String, String> asMap() {
        return current().asMap();
    }
}
