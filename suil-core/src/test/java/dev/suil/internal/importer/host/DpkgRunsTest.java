package dev.suil.internal.importer.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.importer.host.HostReport.Entry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DpkgRunsTest {

    /** 2026-01-01 at noon, in UTC. */
    private static final long NOON = 1767268800L;

    private static DpkgRuns runs(String... lines) {
        return new DpkgRuns(new HostReport((String.join("\n", lines) + "\nend\n").getBytes(StandardCharsets.UTF_8)));
    }

    private static Entry file(double time) {
        return new Entry("/etc/x", 'f', "644", "root", "root", time, "", List.of());
    }

    @Test
    void fileWrittenDuringADpkgRunComesFromAPackage() {
        // The log uses New York time, which is five hours behind UTC.
        DpkgRuns runs = runs(
                "unpacked\tbase.list\t1700000000.5",
                "unpacked\tnginx.list\t" + (NOON + 1) + ".25",
                "run\t2026-01-01T07:00:00\t2026-01-01T07:00:10\t= 2026-01-01T07:00:01=nginx:all",
                "run\t2026-01-01T07:00:12\t2026-01-01T07:00:20\t= 2026-01-01T07:00:12=other:all");

        assertThat(runs.wrote(file(NOON + 5.5), false)).isTrue();
        assertThat(runs.wrote(file(NOON + 11), false)).isTrue();
        assertThat(runs.wrote(file(NOON + 21), true)).isFalse();
        assertThat(runs.wrote(file(NOON - 5 * 3600 + 5), false)).isFalse();
    }

    @Test
    void fileFromTheLastSecondOfARunCountsOnlyIfAScriptNamesIt() {
        DpkgRuns runs = runs(
                "unpacked\tnginx.list\t" + NOON + ".0",
                "run\t2026-01-01T12:00:00\t2026-01-01T12:00:10\t= 2026-01-01T12:00:00=nginx:all");

        assertThat(runs.wrote(file(NOON + 10.9), false)).isFalse();
        assertThat(runs.wrote(file(NOON + 10.9), true)).isTrue();
    }

    @Test
    void withoutALogFilesFromTheOsInstallCountOnlyIfAScriptNamesThem() {
        DpkgRuns runs = runs("unpacked\tbase.list\t" + NOON + ".0", "unpacked\tnginx.list\t" + (NOON + 90000) + ".0");

        assertThat(runs.wrote(file(NOON + 60), true)).isTrue();
        assertThat(runs.wrote(file(NOON + 60), false)).isFalse();
        assertThat(runs.wrote(file(NOON + 90000), true)).isFalse();
        assertThat(runs.isInitial("base")).isTrue();
        assertThat(runs.isInitial("nginx")).isFalse();
    }

    @Test
    void invalidHostOutputGivesNoRuns() {
        assertThat(runs("unpacked\tx\tyesterday", "run\tnow\tlater\t= x y=z").wrote(file(NOON), false))
                .isFalse();
    }
}
