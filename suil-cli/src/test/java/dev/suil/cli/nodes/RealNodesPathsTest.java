package dev.suil.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole applies of many files, and of edits whose file changes. */
@Tag(Tier.SUBJECT)
@Tag(Subject.TYPES)
@Needs(hosts = "web-01")
final class RealNodesPathsTest {

    private static final String HOST = "web-01.example.com";
    private static final int FILES = 100;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    /** The count includes the logins, the reading and the undo. */
    @ParameterizedTest
    @CsvSource({"1, root", "10, root", "5, daemon"})
    void changedFilesStartAtMostTwiceTheProcessesOfNewOnes(int folders, String owner) {
        String top = "/srv/site" + folders;
        nodes.shell(HOST, "rm -rf /var/lib/suil");
        ExampleSite site = site("{file: %s.first, content: x}".formatted(top));
        processes(site);
        site.file(
                "modules/site/module.yaml",
                "resources: [{directory: %s, source: tree, owner: %s}]\n".formatted(top, owner));

        int added = processes(withFiles(site, folders, "first"));
        int changed = processes(withFiles(site, folders, "second"));
        // The host now also keeps the originals.
        nodes.shell(HOST, "rm /var/lib/suil/originals.list");
        int takenOver = processes(withFiles(site, folders, "third"));

        assertThat(nodes.shell(HOST, "grep -rl third " + top).lines()).hasSize(FILES);
        assertThat(nodes.shell(HOST, "grep -rl second /var/lib/suil/originals" + top)
                        .lines())
                .hasSize(FILES);
        assertThat(changed).isLessThanOrEqualTo(2 * added);
        assertThat(takenOver).isLessThanOrEqualTo(2 * added);
    }

    @Test
    void fileThatChangesAfterEachReadFailsItsEdit() {
        // Each operation starts with setsid.
        nodes.shell(HOST, """
                echo old >/srv/busy
                printf '#!/bin/sh\\n%s\\n' 'echo theirs >>/srv/busy; exec /usr/bin/setsid "$@"' >/usr/local/sbin/setsid
                chmod 755 /usr/local/sbin/setsid
                """);
        ExampleSite site = site("{line: /srv/busy, text: mine}, {file: /srv/later, content: x}");

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        nodes.shell(HOST, "rm /usr/local/sbin/setsid");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.all().replaceAll("\\s+", " "))
                .contains("/srv/busy has changed since it was read", "suil read the file 4 times");
        assertThat(nodes.shell(HOST, "cat /srv/busy; ls /srv")).contains("old").doesNotContain("mine", "later");
    }

    private ExampleSite site(String resources) {
        return ExampleSite.in(scratch, nodes.host(HOST))
                .file("data/roles/web.yaml", "modules: [site]\n")
                .file("modules/site/module.yaml", "resources: [" + resources + "]\n")
                .node(nodes.host(HOST), "web", "deploy");
    }

    private static ExampleSite withFiles(ExampleSite site, int folders, String text) {
        for (int n = 0; n < FILES; n++) {
            site.file("modules/site/files/tree/part%d/file%d".formatted(n % folders, n), text + " " + n + "\n");
        }
        return site;
    }

    private int processes(ExampleSite site) {
        int before = lastProcess();
        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        assertThat(result.exit()).as(result.all()).isZero();
        return lastProcess() - before;
    }

    private int lastProcess() {
        return Integer.parseInt(nodes.shell(HOST, "read -r _ _ _ _ last </proc/loadavg; echo $last")
                .strip());
    }
}
