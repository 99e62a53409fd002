package dev.suil.internal.types.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IgnoredNamesTest {
    @ParameterizedTest
    @CsvSource({
        "/etc/sudoers.d/first.last, redhat, true",
        "/etc/sudoers.d/first_last, debian, false",
        "/etc/cron.d/a.cron, debian, true",
        "/etc/cron.d/a.cron, redhat, false",
        "/etc/cron.d/.placeholder, debian, false",
        "/etc/apt/preferences.d/a.conf, debian, true",
        "/etc/apt/preferences.d/a, debian, false",
        "/etc/sysctl.d/99-a, suse, true",
        "/etc/systemd/system/a.service.d/override, debian, true",
        "/etc/systemd/system/a.service, debian, false"
    })
    void onlyNamesThatTheReaderSkipsHaveAReason(String path, String family, boolean ignored) {
        assertThat(IgnoredNames.reason(path, family) != null).isEqualTo(ignored);
    }
}
