package dev.suil.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What changed after 5ae3d9c5 either still works, or gets a warning. */
@Tag(Tier.VERIFY)
final class FirstReleaseTest {

    private static final String MODULE = "modules/site/module.yaml";

    @TempDir
    Path folder;

    @Test
    void documentedJavaCompilesAndPrintsTheSame() throws IOException, ReflectiveOperationException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String source = "src/test/releases/source/DocumentedCalls.java";
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-d", folder.toString(), source);
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        Path printed = folder.resolve("printed");
        try (URLClassLoader loader =
                        new URLClassLoader(new URL[] {folder.toUri().toURL()});
                PrintStream out = new PrintStream(printed.toFile(), StandardCharsets.UTF_8)) {
            loader.loadClass("DocumentedCalls")
                    .getMethod("print", Path.class, Path.class, PrintStream.class)
                    .invoke(null, Release.FIRST.file("workspace"), folder, out);
        }

        assertThat(printed).hasSameTextualContentAs(Release.FIRST.file("documented-calls.txt"));
    }

    @ParameterizedTest
    @EnumSource
    void joinedLinesAreReportedByValidateAndOnUpgradedHosts(Release release) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            site.edit("modules/site/templates/site.conf", "\n", "\n{%- for n in names %}\n{{ n }}\n{%- endfor %}\n");

            assertThat(site.run("validate")).contains("site.conf:2:", "add an empty line");
            assertThat(site.apply("--dry-run").contains("add an empty line")).isEqualTo(release == Release.FIRST);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FIRST, 'options: noauto', true",
        "FIRST, 'mounted: yes', false",
        "SECOND, 'options: defaults', true",
        "SECOND, 'options: noauto', false",
        "SECOND, 'mounted: no', false"
    })
    void mountThatIsNoLongerMountedIsReported(Release release, String field, boolean warns) throws IOException {
        try (UpgradedSite site = new UpgradedSite(release, folder)) {
            site.edit(MODULE, "\n", "\n  - {mount: /suil-released, device: tmpfs, type: tmpfs, " + field + "}\n");

            assertThat(site.apply("--dry-run").contains("add 'mounted: yes'")).isEqualTo(warns);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"value: 10", "absent: yes"})
    void oldSysctlFileIsRemoved(String field) throws IOException {
        UpgradedSite.write(folder.resolve("data/common.yaml"), "{}");
        UpgradedSite.write(folder.resolve(MODULE), "resources: [{sysctl: vm.swappiness, " + field + "}]");
        UpgradedSite.write(folder.resolve("modules/site/tests/main.yaml"), """
                upgrade:
                  state:
                    from: applied
                    file:
                      /etc/sysctl.d/99-zz-suil-vm.swappiness.conf: {content: "vm/swappiness = 60"}
                  want:
                    operations: [remove /etc/sysctl.d/99-zz-suil-vm.swappiness.conf]
                """);

        SuilCommand.Result result = SuilCommand.in(folder, folder).run("test");

        assertThat(result.exit()).as(result.all()).isZero();
    }
}
