package dev.suil.internal.types.packages;

import static dev.suil.internal.types.Fixtures.declare;
import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Plan;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PackageTypeTest {

    @Test
    void unknownLatestVersionPredictsAFailureWithItsCause() {
        Resource newest = PackageCases.packages("curl", Map.of("latest", "true", "default_release", "sid"));

        assertThat(missing(newest, PackageStatus.NEWEST, true))
                .containsExactly("the package index cannot be updated: 'apt-get update' on the host shows why");
        assertThat(missing(newest, PackageStatus.NEWEST, false))
                .containsExactly("no repository on the host has the release sid");
        assertThat(missing(newest, "7.1", true)).isEmpty();
        assertThat(missing(new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, false), "", true))
                .singleElement()
                .asString()
                .startsWith("the host cannot list its upgrades");
    }

    @Test
    void upgradeAndPackageInOneRunDoNotDuplicateWork() {
        Facts before = Facts.of(UpgradeCases.upgrades(
                new PackageUpgrades(Map.of("curl", new PackageUpgrades.Step("7.0", "7.1")), true)));
        Resource upgrade = new UpgradeResource(Apt.INSTANCE, IndexFields.UNSET, true);
        Resource exact = new PackageResource(
                Apt.INSTANCE, List.of("curl"), new PackageState.Version("7.1"), PackageOptions.NONE);
        Facts known = before.with(Map.of(AptUnlisted.of("curl"), false));

        Facts upgraded = known.with(upgrade.plan(known, false).predicted());
        assertThat(exact.plan(upgraded, false)).isEqualTo(Plan.nothing());

        Facts installed = known.with(exact.plan(known, false).predicted());
        assertThat(upgrade.plan(installed, false)).isEqualTo(Plan.nothing());
    }

    @Test
    void otherFamiliesAcceptTheFieldsThatTheySupport() {
        assertThat(declare("package", List.of("curl"), Map.of("version", "8.0*"), "alpine"))
                .isNotEmpty();
        assertThat(declare("upgrade", List.of("all"), Map.of(), "redhat")).hasSize(1);
    }

    private static List<String> missing(Resource resource, String candidate, boolean release) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        List<Need> needs = resource.needs().stream()
                .filter(need -> !AptTrials.decides(need))
                .toList();
        for (Need need : needs) {
            for (Fact<?, ?> fact : need.reads()) {
                facts.put(
                        fact,
                        fact.key() instanceof AptKey
                                ? new PackageStatus(true, "7.0", null, candidate)
                                : fact.source() instanceof AptUpgrades ? PackageUpgrades.UNKNOWN : release);
            }
        }
        return needs.stream()
                .filter(need -> !need.isMet(Facts.of(facts), Set.of()))
                .map(Need::missing)
                .toList();
    }
}
