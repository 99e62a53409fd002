package dev.suil.internal.types.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what is written for cron, and what is refused. */
class CronSyntaxTest {

    @Test
    void settingsOfCronKeepTheirQuotes() {
        assertThat(variables(Map.of("MAILTO", ""))).isEqualTo("MAILTO=\"\"\n");
        assertThat(variables(Map.of("MAILTO", "\"\""))).isEqualTo("MAILTO=\"\"\n");
    }

    @Test
    void valuesStayOutOfTheLoggedCommand() {
        assertThat(new CronSyntax(Map.of("PW", "'s3cret"), true).command("run")).doesNotContain("s3cret");
    }

    @Test
    void backslashesAreDoubledOnlyForDebian() {
        String command = "a\\b \\\\ \\\\% \\%";
        assertThat(new CronSyntax(Map.of(), true).command(command)).isEqualTo("a\\b \\\\\\\\ \\\\\\\\\\% \\%");
        assertThat(new CronSyntax(Map.of(), false).command(command)).isEqualTo("a\\b \\\\ \\\\\\% \\%");
    }

    @Test
    void whatCronWouldCutOrIgnoreIsRefused() {
        CronSyntax syntax = new CronSyntax(Map.of(), true);
        assertThat(syntax.command("x".repeat(998))).hasSize(998);
        assertThatThrownBy(() -> syntax.command("x".repeat(997) + "%")).hasMessageContaining("998 bytes");
        assertThatThrownBy(() -> variables(Map.of("V", "x".repeat(997)))).hasMessageContaining("998 bytes");
        assertThatThrownBy(() -> variables(Map.of("MAILTO", "\"Ann\" <a@b>"))).hasMessageContaining("MAILTO");
        assertThatThrownBy(() -> variables(Map.of("SHELL", "/bin/csh", "V", " a")))
                .hasMessageContaining("SHELL");
    }

    private static String variables(Map<String, String> environment) {
        return new CronSyntax(environment, true).variables();
    }
}
