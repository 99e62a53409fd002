package dev.suil.internal.types.packages;

import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.TypeCases;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.testing.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

final class UpgradeCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(new Good(
                "upgrade",
                List.of("all"),
                Map.of("update_cache", "true", "reboot", "true"),
                List.of(
                        new UpgradeResource(Apt.INSTANCE, new IndexFields(Optional.of(true), Optional.empty()), false),
                        new RestartResource())));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("upgrade", "nginx", Map.of(), "use package with latest"),
                new Bad("upgrade", "all", Map.of("cache_valid_time", "-1"), "number of seconds"),
                new Bad("upgrade", "all", Map.of("reboot", "true"), "redhat", List.of("no other fields")));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "upgrade with a new, a newer and an unneeded package",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, true),
                        upgrades(new PackageUpgrades(
                                Map.of(
                                        "curl",
                                        new PackageUpgrades.Step("7.0", "7.1"),
                                        "libnew",
                                        new PackageUpgrades.Step(null, "1"),
                                        "libold",
                                        new PackageUpgrades.Step("1", null)),
                                true)),
                        List.of(
                                "curl: 7.0 -> 7.1",
                                "libnew: absent -> 1",
                                "libold: 1 -> absent, since no package needs it"),
                        List.of("upgrade all packages")),
                new Case(
                        "upgrade, but the repositories cannot be reached",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, true),
                        upgrades(PackageUpgrades.UNKNOWN),
                        List.of("packages: installed -> the newest versions"),
                        List.of("upgrade all packages")),
                new Case(
                        "upgrade with nothing newer",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, true),
                        upgrades(PackageUpgrades.NONE),
                        List.of(),
                        List.of()),
                new Case(
                        "restart that a package asked for",
                        new RestartResource(),
                        restart(regular(0644, ""), FileState.ABSENT),
                        List.of("restart: needed -> done"),
                        List.of("list the packages that need a restart")),
                new Case(
                        "restart that is pending already",
                        new RestartResource(),
                        restart(regular(0644, ""), regular(0644, "")),
                        List.of(),
                        List.of()));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(
                new Sample<>(
                        AptUpgrades.INSTANCE,
                        List.of(
                                new AptUpgrades.Key(PackageIndex.OWN, true),
                                new AptUpgrades.Key(new PackageIndex(60L, null), false)),
                        "is\tcurl\t7\t8\nis\tlibnew\t\t1\nis\tlibold\t1\t\nend\nunknown\nend\n",
                        Map.of(
                                new AptUpgrades.Key(PackageIndex.OWN, true),
                                new PackageUpgrades(
                                        Map.of(
                                                "curl",
                                                new PackageUpgrades.Step("7", "8"),
                                                "libnew",
                                                new PackageUpgrades.Step(null, "1"),
                                                "libold",
                                                new PackageUpgrades.Step("1", null)),
                                        true),
                                new AptUpgrades.Key(new PackageIndex(60L, null), false),
                                PackageUpgrades.UNKNOWN)),
                new Sample<>(
                        new PackageList.Upgrades(PackageList.DNF),
                        List.of("all"),
                        "candidate\tmake\t2\nis\tmake\t1\nend\n",
                        Map.of("all", new PackageUpgrades(Map.of("make", new PackageUpgrades.Step("1", "2")), true))));
    }

    @Override
    public List<Resource> resources() {
        return List.of(
                new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, false),
                new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, true),
                new RestartResource());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof AptUpgrades) {
            PackageUpgrades.Step newer = new PackageUpgrades.Step("1.0-1", "1.2-3");
            PackageUpgrades.Step unneeded = new PackageUpgrades.Step("1.0-1", null);
            return Arbitraries.of(
                    PackageUpgrades.NONE,
                    PackageUpgrades.UNKNOWN,
                    new PackageUpgrades(Map.of("curl", newer, "old", unneeded), true));
        }
        return null;
    }

    @Override
    public boolean hasNothingToForce(Resource resource, Facts facts) {
        return resource instanceof RestartResource;
    }

    static Map<Fact<?, ?>, Object> upgrades(PackageUpgrades upgrades) {
        boolean autoremove = true;
        return Map.of(
                AptUpgrades.of(IndexFields.UNSET.newest(null), autoremove),
                upgrades,
                new Fact<>(AptPackages.INSTANCE, new AptKey("curl", null)),
                new PackageStatus(true, "7.0", null, null),
                DpkgInterrupted.FACT,
                false);
    }

    private static Map<Fact<?, ?>, Object> restart(FileState asked, FileState pending) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(file("/run/reboot-required", asked));
        facts.putAll(file("/run/suil/reboot", pending));
        return facts;
    }
}
