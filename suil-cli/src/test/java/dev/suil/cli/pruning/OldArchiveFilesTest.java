package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.PruningHost;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The files that an archive's upgrade leaves behind. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
final class OldArchiveFilesTest extends PruningHost {

    private static final String ARCHIVE = "{archive: HOST/app, url: 'file://HOST/%s.tar', remove_old: %s}";

    @Test
    void stayOverUpgradesAndADowngradeUntilTheFieldRemovesThem() throws Exception {
        releases();
        unpack(1, false);
        unpack(2, false);
        unpack(3, false);
        assertThat(unpack(2, false)).doesNotContain("old files");
        shell("echo edit >>app/lib/1.jar; echo data >app/3/data; echo edit >app/same");
        suil(0, "apply --all --dry-run --detailed-exit-code --prune");
        assertThat(files()).contains("1/a b,1/link", "3/a b", "lib/3.jar");

        resources(ARCHIVE.formatted(2, true), "{file: HOST/app/lib/3.jar, mode: '0644'}");
        apply();

        assertThat(files()).isEqualTo("2,2/a b,2/link,3,3/data,lib,lib/1.jar,lib/2.jar,lib/3.jar,same");
        assertThat(host.resolve("app/same")).hasContent("edit");
        assertThat(apply()).contains("nothing to do").doesNotContain("old files");
    }

    @Test
    void goByDefaultButAFolderThatTheNewArchiveLacksIsALeftover() throws Exception {
        releases();
        resources("{archive: HOST/app, url: 'file://HOST/1.tar'}");
        apply();
        resources("{archive: HOST/app, url: 'file://HOST/2.tar'}");

        apply();

        assertThat(files()).isEqualTo("1,1/a b,1/link,2,2/a b,2/link,lib,lib/2.jar,same");
        assertThat(apply()).contains("old files in HOST/app");
        prune();
        assertThat(files()).isEqualTo("2,2/a b,2/link,lib,lib/2.jar,same");
    }

    @Test
    void goBeforeTheHandlerAndReturnIfItFails() throws Exception {
        releases();
        unpack(1, false);
        unpack(2, false);
        String before = files();
        for (int version : List.of(2, 3)) {
            module("m", """
        resources: [{archive: HOST/app, url: 'file://HOST/%s.tar', remove_old: yes, notify: start}]
        handlers: {start: {command: 'test -e HOST/app/lib/1.jar', go_back: yes}}
        """.formatted(version));
            suil(1, "apply --all --confirm");
            assertThat(files()).isEqualTo(before);
            assertThat(host.resolve("app/same")).hasContent("2");
        }
        unpack(3, true);
        assertThat(files()).isEqualTo("3,3/a b,3/link,lib,lib/3.jar,same");
        resources();
        prune();
        assertThat(host.resolve("app")).doesNotExist();
    }

    @Test
    void areFoundInTheListOfAnOlderRelease() throws Exception {
        releases();
        unpack(1, false);
        unpack(2, false);
        shell("sed -i '\\|  \\.//|d' var/lib/suil/folders/*");
        assertThat(apply()).contains("nothing to do");

        unpack(2, true);

        assertThat(files()).isEqualTo("2,2/a b,2/link,lib,lib/2.jar,same");
    }

    @Test
    void stayBehindALinkAndInAnotherArchive() throws Exception {
        releases();
        unpack(1, false);
        unpack(2, false);
        shell("mv app/1 moved; ln -s ../moved app/1; tar cf inner.tar -C r2/2 .");
        resources("{archive: HOST/app/2, url: 'file://HOST/inner.tar'}", ARCHIVE.formatted(3, true));

        apply();

        assertThat(host.resolve("moved/a b")).exists();
        assertThat(files()).isEqualTo("1,2,2/a b,2/link,3,3/a b,3/link,lib,lib/3.jar,same");
    }

    private String unpack(int version, boolean removeOld) throws IOException {
        resources(ARCHIVE.formatted(version, removeOld));
        return apply();
    }

    private void releases() throws Exception {
        shell("""
        for v in 1 2 3; do
          mkdir -p r$v/lib r$v/$v; echo $v | tee r$v/lib/$v.jar "r$v/$v/a b" >r$v/same
          ln -s ../same r$v/$v/link; tar cf $v.tar -C r$v .
        done""");
    }

    private String files() throws IOException {
        Path app = host.resolve("app");
        try (Stream<Path> all = Files.walk(app)) {
            return all.skip(1)
                    .filter(file -> !file.endsWith(".suil-archive"))
                    .map(file -> app.relativize(file).toString())
                    .sorted()
                    .collect(Collectors.joining(","));
        }
    }

    private void shell(String script) throws Exception {
        assertThat(new ProcessBuilder("sh", "-ec", script)
                        .directory(host.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
