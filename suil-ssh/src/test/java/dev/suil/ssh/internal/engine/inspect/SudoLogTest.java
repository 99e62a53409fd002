package dev.suil.ssh.internal.engine.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SudoLogTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            env_reset, log_input, log_output | | NOPASSWD: ALL | log_input log_output
            log_input, log_output, !log_input | | ALL | log_output
            log_stdin, iolog_dir=/log_output | | ALL | log_stdin
            use_pty, log_year | | ALL |
            log_output | Defaults!/usr/bin/sudoreplay !log_output | ALL | log_output
            log_output | Defaults!/bin/sh !log_output | ALL |
            log_input | Defaults>ann use_pty    Defaults!/bin/ls, /bin/sh !log_input | ALL |
            use_pty | Defaults>root log_input | ALL | log_input
            use_pty | Defaults>postgres log_input | ALL |
            use_pty | | LOG_OUTPUT: NOPASSWD: ALL | LOG_OUTPUT
            use_pty | | LOG_OUTPUT: /usr/bin/vi |
            log_input, log_output | | NOLOG_INPUT: NOLOG_OUTPUT: ALL |
            """)
    void theLastSettingForTheShellOfRootDecides(
            String general, @Nullable String bound, String rule, @Nullable String expected) {
        String listing = """
                deploy
                Matching Defaults entries for deploy on web-01:
                    %s

                Runas and Command-specific defaults for deploy:
                    %s

                User deploy may run the following commands on web-01:
                    (ALL : ALL) %s
                """.formatted(general, Objects.toString(bound, ""), rule);

        assertThat(settings(listing)).isEqualTo(Objects.toString(expected, ""));
    }

    @Test
    void hostWithoutSudoRecordsNothing() {
        assertThat(settings("")).isEmpty();
    }

    private static String settings(String output) {
        return String.join(
                " ",
                SudoLog.FACT
                        .source()
                        .parse(output.getBytes(StandardCharsets.UTF_8), List.of(SudoLog.FACT.key()))
                        .values()
                        .iterator()
                        .next()
                        .settings());
    }
}
