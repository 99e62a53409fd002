package dev.suil.internal.types.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.resource.Change;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A package's files are unknown until it is installed. */
class PackageBringsFilesTest {

    private static final String SITE = "/etc/nginx/sites-enabled/default";

    private final PackageResource nginx =
            new PackageResource(Apt.INSTANCE, List.of("nginx"), new PackageState.Present(), PackageOptions.NONE);
    private final FileResource noSite = FileResource.absent(SITE);

    @Test
    void unwantedFileIsRemovedAfterAPackageThatMayCreateIt() {
        Facts before = facts(false);
        assertThat(noSite.plan(before, false).operations()).isEmpty();

        Facts after = before.with(nginx.plan(before, false).predicted());

        assertThat(noSite.plan(after, false).changes())
                .containsExactly(new Change.Attribute("type", "not known yet", "absent"));
        assertThat(noSite.plan(after, false).operations()).hasSize(1);
    }

    @Test
    void unwantedServiceIsStoppedAndDisabledAfterPackageInstall() {
        SystemdServiceResource off = new SystemdServiceResource("nginx", false, false, null);
        Facts before = facts(false);
        assertThat(off.plan(before, false).operations()).isEmpty();

        Facts after = before.with(nginx.plan(before, false).predicted());

        assertThat(off.plan(after, false).operations().stream().map(Operation::summary))
                .containsExactly("stop nginx.service", "disable nginx.service");
        assertThat(off.plan(after.with(off.plan(after, false).predicted()), false)
                        .operations())
                .isEmpty();
    }

    @Test
    void installedPackageDoesNotInvalidateKnownFacts() {
        Facts before = facts(true);
        Facts after = before.with(nginx.plan(before, false).predicted());
        assertThat(noSite.plan(after, false).operations()).isEmpty();
    }

    @Test
    void heldPackageIsNeitherReplacedNorRemoved() {
        PackageStatus held = new PackageStatus(true, "1.22", null, null, true);
        Map<Fact<?, ?>, Object> known = Map.of(
                new Fact<>(AptPackages.INSTANCE, new AptKey("nginx", null)),
                held,
                DpkgInterrupted.FACT,
                false,
                AptUnlisted.of("nginx"),
                false,
                AptDependents.of("nginx"),
                new AptDependents.Names(Set.of()));
        for (PackageState other : List.of(new PackageState.Version("1.24"), new PackageState.Absent())) {
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> new PackageResource(Apt.INSTANCE, List.of("nginx"), other, PackageOptions.NONE)
                            .plan(Facts.of(known), true))
                    .withMessageContaining("nginx is held at 1.22");
        }
    }

    private static Facts facts(boolean installed) {
        PackageStatus state = new PackageStatus(installed, installed ? "1.22" : null, null, "1.22");
        Map<Fact<?, ?>, Object> known = Map.of(
                new Fact<>(AptPackages.INSTANCE, new AptKey("nginx", null)),
                state,
                DpkgInterrupted.FACT,
                false,
                AptUnlisted.of("nginx"),
                false,
                SystemdUnits.of("nginx.service"),
                SystemdUnit.NOT_FOUND,
                FilesSource.attributes(SITE),
                FileState.ABSENT);
        return Facts.of(known);
    }
}
