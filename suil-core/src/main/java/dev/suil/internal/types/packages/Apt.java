package dev.suil.internal.types.packages;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.Needs;
import dev.suil.internal.types.facts.CommandChecks;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** apt and dpkg, as used by Debian and its derivatives. */
enum Apt implements PackageManager {
    INSTANCE;

    @Override
    public boolean isName(String name) {
        return AptKey.isName(name);
    }

    @Override
    public Fact<?, PackageStatus> fact(String name, @Nullable PackageIndex newest) {
        return new Fact<>(AptPackages.INSTANCE, new AptKey(name, newest));
    }

    @Override
    public Set<Fact<?, ?>> alsoReads(List<String> names, PackageState wanted, PackageOptions options) {
        boolean absent = wanted instanceof PackageState.Absent;
        Set<Fact<?, ?>> reads = new HashSet<>(Set.of(DpkgInterrupted.FACT));
        names.forEach(name -> reads.add(absent ? AptDependents.of(name) : AptUnlisted.of(name)));
        if (options.autoremove()) {
            reads.add(AptDependents.withUnneeded(names));
        }
        return reads;
    }

    @Override
    public boolean isUnlisted(String name, Facts facts) {
        return facts.get(AptUnlisted.of(name));
    }

    @Override
    public Set<String> dependents(String name, Facts facts) {
        return facts.get(AptDependents.of(name)).names();
    }

    @Override
    public Set<String> removedWith(List<String> names, Facts facts) {
        return facts.get(AptDependents.withUnneeded(names)).names();
    }

    @Override
    public List<Need> needs(String name, PackageState wanted, PackageOptions options) {
        List<Need> needs = new ArrayList<>();
        options.file().ifPresent(file -> needs.add(Needs.fetching(file.url())));
        Optional<Fact<?, Boolean>> known = options.defaultRelease().map(Apt::knows);
        known.ifPresent(release -> needs.add(Need.of(
                        release,
                        is -> is,
                        Messages.text(
                                "Apt.unknownRelease", options.defaultRelease().orElse("")))
                .orBroughtBy(Needs.filesBelow("/etc/apt/"))));
        if (wanted instanceof PackageState.Version exact && options.url().isEmpty()) {
            needs.add(Need.of(
                            AptVersions.of(name, exact.version()),
                            listed -> listed,
                            Messages.text("Apt.unknownVersion", exact.version(), name))
                    .orBroughtBy(Needs.filesBelow("/etc/apt/")));
        } else if (wanted instanceof PackageState.Latest) {
            Fact<?, PackageStatus> newest = fact(name, options.newest());
            Set<Fact<?, ?>> reads = new HashSet<>(Set.of(newest));
            known.ifPresent(reads::add);
            needs.add(new Need(
                    reads,
                    facts -> !PackageStatus.NEWEST.equals(facts.get(newest).candidate())
                            || known.isPresent() && !facts.get(known.get()),
                    Messages.text("Apt.updateFailed"),
                    Needs.filesBelow("/etc/"),
                    AptUpdateErrors::explanation));
        }
        return needs;
    }

    /** Checks whether any of the host's repositories provides {@code release}. */
    private static Fact<?, Boolean> knows(String release) {
        return CommandChecks.holds(
                Messages.text("Apt.aptKnowsRelease", release),
                "grep -qsxF -e 'Suite: %1$s' -e 'Codename: %1$s' -e 'Version: %1$s' /var/lib/apt/lists/*Release"
                        .formatted(release));
    }

    @Override
    public Optional<Operation> repair(Facts facts, Map<Fact<?, ?>, Object> predicted) {
        if (!facts.get(DpkgInterrupted.FACT)) {
            return Optional.empty();
        }
        predicted.put(DpkgInterrupted.FACT, false);
        return Optional.of(Operation.of(Messages.text("Apt.finishDpkg"), AptScripts.configure()));
    }

    @Override
    public String word(String name, String version) {
        return name + "=" + version;
    }

    @Override
    public String install(List<String> words, PackageOptions options) {
        return AptScripts.install(words, options);
    }

    /** Installing also upgrades packages that are already installed. */
    @Override
    public String latest(List<String> names, PackageOptions options) {
        return AptScripts.latest(names, options);
    }

    @Override
    public String remove(List<String> names, PackageOptions options) {
        return AptScripts.remove(names, options);
    }

    @Override
    public String mark(String mark, List<String> names) {
        return "apt-mark " + mark + " -- " + Sh.words(names) + "\n";
    }

    @Override
    public Fact<?, PackageUpgrades> upgrades(UpgradeResource wanted) {
        return AptUpgrades.of(wanted.index().newest(null), wanted.autoremove());
    }

    @Override
    public String upgrade(UpgradeResource wanted) {
        return AptScripts.upgrade(wanted.index().newest(null), wanted.autoremove());
    }
}
