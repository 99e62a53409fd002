package dev.suil.cli.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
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
        site.processes(nodes, HOST);
        site.file(
                "modules/site/module.yaml",
                "resources: [{directory: %s, source: tree, owner: %s}]\n".formatted(top, owner));

        int added = withFiles(site, folders, "first").processes(nodes, HOST);
        int changed = withFiles(site, folders, "second").processes(nodes, HOST);
        // The host now also keeps the originals.
        nodes.shell(HOST, "rm /var/lib/suil/originals.list");
        int takenOver = withFiles(site, folders, "third").processes(nodes, HOST);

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

    @Test
    void editAsAUserGetsOnlyAFileThatTheUserCanRead() {
        // The wrapper records the input of each process of another user.
        nodes.shell(HOST, """
                install -d -o daemon /srv/open
                install -d -m 700 /srv/closed
                echo hidden | tee /srv/open/private /srv/closed/public
                chmod 600 /srv/open/private
                echo readable >/srv/open/own
                chown daemon /srv/open/own /srv/closed/public
                printf '#!/bin/sh\\n%s\\n' 'tee -a /root/sent | /usr/sbin/runuser "$@"' >/usr/local/sbin/runuser
                chmod 755 /usr/local/sbin/runuser
                """);
        ExampleSite site = site("""
                {line: /srv/open/private, text: mine, as: daemon, optional: yes},
                {block: /srv/closed/public, content: mine, as: daemon, optional: yes},
                {line: /srv/open/own, text: first, as: daemon},
                {replace: /srv/open/own, match: readable, text: second, as: daemon},
                {line: /srv/open/new, text: third, create: yes, as: daemon}""".indent(1));

        SuilCommand.Result result = site.suil().run(ExampleSite.applyArguments("--all"));
        nodes.shell(HOST, "rm /usr/local/sbin/runuser");

        assertThat(nodes.shell(HOST, "cat /root/sent"))
                .as(result.all())
                .contains("readable")
                .doesNotContain("hidden");
        assertThat(result.all().replaceAll("\\s+", " "))
                .contains("daemon cannot read /srv/open/private", "daemon cannot read /srv/closed/public");
        assertThat(nodes.shell(HOST, "cd /srv/open; cat own new; stat -c %U own new")
                        .lines())
                .containsExactly("second", "first", "third", "daemon", "daemon");
    }

    @Test
    void editAsAUserIsPlannedAgainIfItsFileHasChanged() {
        nodes.shell(HOST, "install -d -o daemon /srv/app; echo old >/srv/app/conf; chown daemon /srv/app/conf");
        // The wrapper changes the file once, after suil has read it.
        nodes.shell(HOST, """
                printf '%s\\n' '#!/bin/sh' 'grep -q theirs /srv/app/conf || echo theirs >>/srv/app/conf' \\
                  'exec /usr/bin/setsid "$@"' >/usr/local/sbin/setsid
                chmod 755 /usr/local/sbin/setsid
                """);

        SuilCommand.Result result =
                site("{line: /srv/app/conf, text: mine, as: daemon}").suil().run(ExampleSite.applyArguments("--all"));
        nodes.shell(HOST, "rm /usr/local/sbin/setsid");

        assertThat(result.exit()).as(result.all()).isZero();
        assertThat(nodes.shell(HOST, "uniq /srv/app/conf").lines()).containsExactly("old", "theirs", "mine");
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
}
