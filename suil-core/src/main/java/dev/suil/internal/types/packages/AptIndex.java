package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Bundled;

/** Shell functions for the apt package index. */
public final class AptIndex {

    private AptIndex() {}

    /**
     * {@code suil_is_old [SECONDS]} succeeds if the index is missing or has reached that age. Every update uses the
     * folder {@code partial}, even if it downloads nothing.
     */
    public static String isOld() {
        return Bundled.script(AptIndex.class, "apt-index-age.sh");
    }

    /**
     * {@code suil_index [SECONDS]} selects the index that {@code suil_with PROGRAM WORD...} uses: the host's own, or a
     * new one in a temporary folder if the host's index is older than SECONDS. It fails if a repository cannot be
     * reached.
     */
    static String read() {
        return isOld() + Bundled.script(AptIndex.class, "apt-index.sh");
    }

    static String cache() {
        return Bundled.script(AptIndex.class, "apt-cache.sh");
    }
}
