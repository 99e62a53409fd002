package dev.suil.ssh.internal.engine.recover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RollbackReportTest {

    @ParameterizedTest
    @CsvSource({
        "/etc/shop.env, true, true, false",
        "/etc/nginx/htpasswd, true, true, false",
        "/etc/shop.env, false, true, true",
        "/etc/shop.env, false, false, false",
        "/etc/ssh/sshd_config.d/keys-only.conf, true, false, true"
    })
    void newFileWithASecretOpensNoAccessWhenItGoes(String path, boolean isNew, boolean secret, boolean warns) {
        RollbackReport report = new RollbackReport(false, true);

        report.files(Map.of(path, isNew), secret ? Set.of(path) : Set.of());

        assertThat(report.failure(null).getMessage())
                .contains(path)
                .matches(text -> text.contains("open again") == warns);
    }
}
