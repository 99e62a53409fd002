package dev.suil.cli.screens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Renders the HTML page of a run in a real browser, wide and narrow side by side. {@code screens/measure.html} lists
 * the layout defects. The screenshots are kept in {@code target/}.
 */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
final class ReportInBrowserTest {
    private static final String BROWSER = "chromium";

    @ParameterizedTest
    @CsvSource({"dark, 0", "light, 1"})
    @Needs(programs = "chromium")
    void pageHasNoOverflowNoBrokenWordAndEnoughContrast(String scheme, int number, @TempDir Path scratch)
            throws Exception {
        String report = report(scratch).replace("&", "&amp;").replace("\"", "&quot;");
        Path page = Files.writeString(
                scratch.resolve("page.html"),
                Files.readString(Path.of("src/test/resources/screens/measure.html"))
                        .replace("REPORT", report));
        Path errors = scratch.resolve("errors");
        Path drawn = scratch.resolve("drawn");
        Process browser = new ProcessBuilder(List.of(
                        BROWSER,
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--host-resolver-rules=MAP * ~NOTFOUND",
                        "--user-data-dir=" + scratch.resolve("profile"),
                        "--blink-settings=preferredColorScheme=" + number,
                        "--enable-logging=stderr",
                        "--window-size=1500,2000",
                        "--screenshot="
                                + Path.of("target/report-" + scheme + ".png").toAbsolutePath(),
                        "--dump-dom",
                        page.toUri().toString()))
                .redirectError(errors.toFile())
                .redirectOutput(drawn.toFile())
                .start();
        try {
            assertThat(browser.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            browser.destroy();
        }

        assertThat(Files.readAllLines(drawn))
                .filteredOn(line -> line.startsWith("<title>measured"))
                .containsExactly("<title>measured 3 hosts, %1$s: OK; 3 hosts, %1$s: OK</title>".formatted(scheme));
        assertThat(Files.readString(errors)).doesNotContain("CONSOLE");
    }

    /** The page for a run in which one host changed, one failed and one was not reached. */
    private static String report(Path scratch) throws IOException {
        try (Site site = Site.in(scratch)) {
            site.put("web-01", "go");
            site.put("web-02", "go");
            site.put("web-02", "broken");
            SuilCommand suil = SuilCommand.in(site.workspace(), scratch);
            assertThat(suil.run("apply", "--role", "web", "--confirm").exit()).isEqualTo(1);
            return suil.run("runs", "show", "--html").out();
        }
    }
}
