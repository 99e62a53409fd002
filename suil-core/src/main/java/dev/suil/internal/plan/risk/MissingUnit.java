package dev.suil.internal.plan.risk;

import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.packages.AptForecast;
import dev.suil.resource.Backup;
import dev.suil.resource.Claim;
import dev.suil.resource.Facts;
import dev.suil.resource.Removal;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the change that brings a unit which a handler needs and the host lacks. A package index does not list units,
 * so only the name of a package can point to one.
 *
 * @param part the position in the plan's modules after which the handler runs
 */
record MissingUnit(String name, NodeWork plan, int part, Facts facts) {

    /** Whether an earlier change writes or declares the unit, or installs a package that is named like it. */
    boolean comesInTime() {
        return earlier()
                .anyMatch(change -> writes(change)
                        || declares(change)
                        || packages(change).anyMatch(one -> one.contains(stem()) || stem().startsWith(one)));
    }

    /** Any package can bring it, as bind9 brings named. */
    boolean followsPackages() {
        return earlier().flatMap(this::packages).findAny().isPresent();
    }

    /** The later module that seems to bring it. */
    Optional<String> laterModule() {
        boolean ownPackages = has(plan.modules().get(part), this::installs);
        return later().filter(module -> brings(module)
                        || !ownPackages
                                && (has(module, this::installsNamesake)
                                        || has(module, this::installs) && has(module, this::declares)))
                .sorted(Comparator.comparing(module -> !brings(module)))
                .map(ModuleWork::module)
                .findFirst();
    }

    /** Whether all earlier changes are known well enough to say that none of them brings it. */
    boolean isSurelyLate() {
        boolean elsewhere = later().anyMatch(this::brings);
        return plan.problems().isEmpty()
                && earlier()
                        .allMatch(change -> installs(change)
                                ? elsewhere
                                        && !AptForecast.installedWith(change, facts)
                                                .isEmpty()
                                : claims(change).findAny().isPresent()
                                        && claims(change)
                                                .allMatch(claim -> bringsNoUnit(claim)
                                                        || elsewhere && claim.backup() == Backup.UNIT));
    }

    private static boolean bringsNoUnit(Claim claim) {
        return claim.kind().equals(Claim.PATH)
                ? !RollbackPrechecks.mayBringUnit(claim)
                : claim.backup() == Backup.NOTHING || claim.kind().matches("user|group");
    }

    private boolean brings(ModuleWork module) {
        return has(module, this::writes) || has(module, this::installsNamesake) && has(module, this::declares);
    }

    private boolean writes(PlannedResource change) {
        return claims(change)
                .anyMatch(claim -> claim.name().endsWith("/" + name.replaceFirst("@[^.]*", "@"))
                        || claim.name().endsWith("/" + name)
                        || claim.name().equals("/etc/init.d/" + stem()));
    }

    private boolean declares(PlannedResource change) {
        return claims(change)
                .anyMatch(claim -> claim.backup() == Backup.UNIT && claim.name().equals(name));
    }

    private boolean installs(PlannedResource change) {
        return packages(change).findAny().isPresent();
    }

    private boolean installsNamesake(PlannedResource change) {
        return packages(change).anyMatch(one -> (one + "-").startsWith(stem() + "-"));
    }

    /** With their dependencies, if those are known. */
    private Stream<String> packages(PlannedResource change) {
        return Stream.concat(
                claims(change)
                        .filter(claim -> claim.kind().equals("package")
                                && !claim.removal().equals(Removal.CLEARED))
                        .map(Claim::name),
                AptForecast.installedWith(change, facts).stream()
                        .filter(one -> !one.startsWith("lib") || one.startsWith(stem())));
    }

    private String stem() {
        return name.replaceFirst("(@.*)?\\.[a-z]+$", "");
    }

    private Stream<PlannedResource> earlier() {
        return plan.modules().stream().limit(part + 1L).flatMap(module -> module.resources().stream());
    }

    private Stream<ModuleWork> later() {
        return plan.modules().stream().skip(part + 1L);
    }

    private static boolean has(ModuleWork module, Predicate<PlannedResource> wanted) {
        return module.resources().stream().anyMatch(wanted);
    }

    private static Stream<Claim> claims(PlannedResource change) {
        return change.declared().resource().footprint().claims().stream();
    }
}
