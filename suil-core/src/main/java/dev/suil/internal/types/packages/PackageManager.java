package dev.suil.internal.types.packages;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The facts and scripts of a package manager. Implementations have no state; equal ones are the same object. */
public interface PackageManager {

    /** True if the package manager can only interpret {@code name} as a package name. */
    boolean isName(String name);

    /** The fact for a package. If an index is given, the fact includes the version that it would install. */
    Fact<?, PackageStatus> fact(String name, @Nullable PackageIndex newest);

    /** The known package facts, each updated by the matching entry in {@code changes}. */
    static Map<Fact<?, ?>, Object> known(Map<String, UnaryOperator<PackageStatus>> changes, Facts facts) {
        Map<Fact<?, ?>, Object> changed = new HashMap<>();
        for (Fact<?, ?> fact : facts.all()) {
            if (facts.get(fact) instanceof PackageStatus is) {
                UnaryOperator<PackageStatus> change = changes.get(fact.key().toString());
                if (change != null) {
                    changed.put(fact, change.apply(is));
                }
            }
        }
        return changed;
    }

    /** Additional facts to read for packages whose desired state is {@code wanted}. */
    default Set<Fact<?, ?>> alsoReads(List<String> names, PackageState wanted, PackageOptions options) {
        return Set.of();
    }

    /** True if a package is neither installed nor in the node's package index. */
    default boolean isUnlisted(String name, Facts facts) {
        return false;
    }

    /** The packages that are removed together with a package, since they depend on it. */
    default Set<String> dependents(String name, Facts facts) {
        return Set.of();
    }

    /** The packages that are removed together with {@code names}, including dependencies that are no longer needed. */
    default Set<String> removedWith(List<String> names, Facts facts) {
        return Set.of();
    }

    /** What the manager needs to install a package, as far as the node can tell. */
    default List<Need> needs(String name, PackageState wanted, PackageOptions options) {
        return List.of();
    }

    /** The operation to run before packages can change. It adds the facts that it changes to {@code predicted}. */
    default Optional<Operation> repair(Facts facts, Map<Fact<?, ?>, Object> predicted) {
        return Optional.empty();
    }

    /**
     * The argument that installs one version of a package; the version may end with {@code *}.
     *
     * @throws dev.suil.resource.ResourceType.BadResource if the manager cannot choose a version
     */
    String word(String name, String version);

    /** True if the version {@code installed} is the {@code wanted} one. */
    default boolean is(PackageState.Version wanted, String installed) {
        return wanted.matches(installed);
    }

    /** A script that installs packages. Without a version in {@code words}, any installed version is OK. */
    String install(List<String> words, PackageOptions options);

    /** A script that installs the newest versions of packages. */
    String latest(List<String> names, PackageOptions options);

    /** A script that removes packages, and the packages that depend on them. */
    String remove(List<String> names, PackageOptions options);

    /** A script that marks packages: {@code manual}, {@code hold} or {@code unhold}. */
    default String mark(String mark, List<String> names) {
        throw new IllegalStateException("no package of this manager is known to be a dependency or held");
    }

    /** The fact that lists what upgrading all packages would change. */
    Fact<?, PackageUpgrades> upgrades(UpgradeResource wanted);

    /** A script that upgrades all packages. */
    String upgrade(UpgradeResource wanted);
}
