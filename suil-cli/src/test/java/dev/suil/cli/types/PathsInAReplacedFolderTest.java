package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Items whose paths lie below a link, a checkout or an archive that changes. */
@Tag(Tier.VERIFY)
@Needs(linux = true, programs = "git")
final class PathsInAReplacedFolderTest extends PruningHost {

    private static final String FOLDER = "{directory: HOST/app/data, mode: '0700', notify: note}";
    private static final String ARCHIVE = "{archive: HOST/app, url: 'file://HOST/V.tar', notify: start}";
    private static final String LINK = "{link: HOST/app, target: rV, notify: start}";
    private static final String CHECKOUT =
            "{git: HOST/app, repository: 'file://HOST/repo', version: vV, notify: start}";

    @BeforeEach
    void releases() throws IOException {
        shell("""
                cd '%s'; git init -q repo
                for v in 1 2; do
                  mkdir -p r$v/data; echo $v >r$v/conf; echo $v >r$v/data/seed; tar -C r$v -cf $v.tar .
                  cp -r r$v/. repo; git -C repo add .
                  git -C repo -c user.name=a -c user.email=a@example.com commit -qm $v; git -C repo tag v$v
                done""".formatted(host));
    }

    private void shell(String script) throws IOException {
        SuilCommand.Result result = SuilCommand.in(workspace(), folder).shell(script);
        assertThat(result.exit()).as(result.all()).isZero();
    }

    private void version(int version, String... items) throws IOException {
        module("m", """
                resources: [%s]
                handlers:
                  note: {command: echo ran >>HOST/noted}
                  start: {command: cat HOST/app/conf >HOST/live}""".formatted(String.join(", ", items).replace("V", "" + version)));
    }

    @ParameterizedTest
    @ValueSource(strings = {LINK, CHECKOUT, ARCHIVE})
    void fileThatTheStepReplacesIsRightBeforeTheHandler(String step) throws IOException {
        String[] items = {step.replace("version:", "force: yes, version:"), "{file: HOST/app/conf, content: own}"};
        version(1, items);
        apply();
        version(2, items);

        apply();

        assertThat(host.resolve("app/data/seed")).hasContent("2");
        assertThat(host.resolve("live")).hasContent("own");
    }

    @ParameterizedTest
    @ValueSource(strings = {LINK, CHECKOUT, ARCHIVE})
    void fileThatIsStillRightIsNotWrittenAndNotifiesNothing(String step) throws IOException {
        Files.writeString(host.resolve("r2/own"), "own");
        String[] items = {
            step, "{file: HOST/app/own, content: own, notify: note}", "{file: HOST/app-own, content: own, notify: note}"
        };
        version(1, items);
        apply();
        version(2, items);

        assertThat(suil(0, "apply --all --dry-run") + apply()).doesNotContain("app-own");
        assertThat(host.resolve("live")).hasContent("2");
        assertThat(host.resolve("noted")).hasContent("ran");
    }

    @Test
    void directoryBeforeAnArchiveGainsNoStep() throws IOException {
        version(1, FOLDER, ARCHIVE);
        apply();
        shell("git init -q && git add -f . && git -c user.name=a -c user.email=a@example.com commit -qm one");
        version(2, FOLDER, ARCHIVE);

        assertThat(suil(0, "apply --all --dry-run --json")).doesNotContain("directory HOST/app/data", "note\"");
        assertThat(suil(0, "diff HEAD --diff full -v")).doesNotContain("directory HOST/app/data", "> note");
        apply();

        assertThat(host.resolve("app/data/seed")).hasContent("2");
        assertThat(Files.getPosixFilePermissions(host.resolve("app/data")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(host.resolve("noted")).hasContent("ran");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{directory: HOST/app/data, mode: '0700', recurse: yes}",
                "{file: HOST/app/data/seed, content: own}"
            })
    void itemThatAnArchiveCanDisturbIsPlannedAfterIt(String item) throws IOException {
        Files.createDirectories(host.resolve("app/data"));
        version(1, item, ARCHIVE);
        apply();
        version(2, item, ARCHIVE);

        assertThat(suil(0, "apply --all --dry-run -v")).containsSubsequence("archive HOST/app", "HOST/app/data");
        apply();
        assertThat(apply()).contains("nothing to do");
    }
}
