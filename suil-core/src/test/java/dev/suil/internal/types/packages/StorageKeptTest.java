package dev.suil.internal.types.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.UnitRemoval;
import dev.suil.resource.Facts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Pruning leaves the units and packages that mount data. */
final class StorageKeptTest {

    @Test
    void unitThatMountsDataIsNotStopped() {
        assertThat(pruned("srv-data.mount").changes()).isFalse();
        assertThat(pruned("srv-data.automount").stays()).contains("data");
        assertThat(pruned("mount-report.service").changes()).isTrue();
    }

    @Test
    void packageThatMountsDataIsNotRemoved() {
        assertThat(packagePruned("nfs-common", "keyutils").stays()).contains("data");
        assertThat(packagePruned("libvirt-daemon", "lvm2").plan().operations())
                .singleElement()
                .satisfies(removal ->
                        assertThat(removal.script()).contains("libvirt-daemon").doesNotContain("lvm2"));
    }

    private static Verdict packagePruned(String name, String brought) {
        Facts facts = Facts.of(Map.of(
                Apt.INSTANCE.fact(name, null),
                new PackageStatus(true, "1", null, null),
                PackageNeeds.of(Apt.INSTANCE, name).orElseThrow(),
                new PackageNeeds.Others(List.of(), List.of(brought), List.of(), List.of(), Map.of())));
        return new PackageRemoval(Apt.INSTANCE, name).prune(new Past(null, "", Set.of(), Set.of()), facts);
    }

    private static Verdict pruned(String name) {
        Removable unit = new UnitRemoval(name, "yy-", false);
        SystemdUnit running = new SystemdUnit("loaded", "active", "running", "enabled");
        return unit.prune(
                new Past(null, "", Set.of(), Set.of()),
                Facts.of(Map.of(unit.reads().iterator().next(), running)));
    }
}
