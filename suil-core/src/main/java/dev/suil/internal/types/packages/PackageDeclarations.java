package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.fields.FieldConflict;
import java.util.Collections;
import java.util.Optional;

/** Finds declarations of one package that cannot both hold. */
final class PackageDeclarations {

    private PackageDeclarations() {}

    static Optional<String> contradiction(PackageResource earlier, PackageResource later) {
        if (Collections.disjoint(earlier.names(), later.names())) {
            return Optional.empty();
        }
        PackageState first = earlier.wanted();
        PackageState second = later.wanted();
        Optional<Boolean> hold = earlier.options().hold();
        if ((first instanceof PackageState.Absent) != (second instanceof PackageState.Absent)) {
            return Optional.of(Messages.text("Combination.onlyOneAbsent"));
        } else if (first instanceof PackageState.Version one
                && second instanceof PackageState.Version other
                && !one.matches(other.version())
                && !other.matches(one.version())
                && !later.manager().is(one, other.version())
                && !later.manager().is(other, one.version())) {
            return FieldConflict.only("version", one.version(), other.version());
        } else if (hold.isPresent()
                && !later.options().hold().orElse(hold.get()).equals(hold.get())) {
            return FieldConflict.only("hold", hold.get(), !hold.get());
        }
        // In different lists, the rest depends on the host: the pinned version may be the newest.
        return earlier.names().equals(later.names()) ? ofSameNames(earlier, later) : Optional.empty();
    }

    private static Optional<String> ofSameNames(PackageResource earlier, PackageResource later) {
        PackageOptions first = earlier.options();
        PackageOptions second = later.options();
        if (pinsLatest(earlier, later) || pinsLatest(later, earlier)) {
            return Optional.of(Messages.text("Combination.differentFields", "version, latest"));
        } else if (isLost(first.url(), second.url())) {
            return onlyInFirst("url");
        } else if (isLost(first.debconf(), second.debconf())) {
            return onlyInFirst("debconf");
        } else if (isLost(first.defaultRelease(), second.defaultRelease())) {
            return onlyInFirst("default_release");
        }
        return Optional.empty();
    }

    private static boolean pinsLatest(PackageResource one, PackageResource other) {
        return one.wanted() instanceof PackageState.Version && other.wanted() instanceof PackageState.Latest;
    }

    /** The first declaration installs the package, so a later option for the installation would have no effect. */
    private static boolean isLost(Optional<?> first, Optional<?> second) {
        return second.isPresent() && !second.equals(first);
    }

    private static Optional<String> onlyInFirst(String field) {
        return Optional.of(Messages.text("Combination.onlyInFirst", field));
    }
}
