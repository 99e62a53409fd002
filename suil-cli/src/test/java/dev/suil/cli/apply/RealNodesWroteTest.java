package dev.suil.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host's state says which files a module wrote, whatever the comments in them say. */
@Tag(Tier.SUBJECT)
@Tag(Subject.APPLY)
@Needs(hosts = "web-01")
final class RealNodesWroteTest {

    private static final String HOST = "web-01.example.com";
    private static final String CONFIG = "/etc/ssh/sshd_config";
    private static final String OLD_COMMENT = "# Changes made here by hand are undone.";

    /** The plan of this module names the files in /srv that it wrote. */
    private static final String ASKING = """
            vars:
              ask: |
                {% include "suil/wrote.sh" %}
                for file in /srv/*; do ! suil_wrote "$file" || echo "${file##*/}"; done
            resources:
              - {risk: its files, command: "{{ ask }}"}
              - {file: /asked, content: "{{ round }}"}
            """;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    private ExampleSite site;

    @BeforeEach
    void newHost() {
        nodes.reset(HOST);
        site = ExampleSite.in(scratch, nodes.host(HOST)).node(nodes.host(HOST), "own", "deploy");
    }

    @Test
    void sshdWithARewordedCommentKnowsItsFile() throws IOException {
        site.file("data/roles/own.yaml", "modules: [sshd]\n");
        shell("printf 'Include /etc/ssh/sshd_config.d/*.conf\\nUsePAM yes\\n' >" + CONFIG);
        assertThat(site.suil().run("new-module", "sshd", "--copy", "sshd").exit())
                .isZero();
        site.file(
                "modules/sshd/templates/sshd_config",
                Files.readString(scratch.resolve("site/modules/sshd/templates/sshd_config"))
                        .replaceFirst("# The first value wins.*", "# Drop-ins come second."));

        sshd("{MaxSessions: 7}");
        assertThat(shell("cat " + CONFIG)).contains("# Drop-ins come second.", "MaxSessions 7");
        sshd("{}");
        assertThat(shell("cat " + CONFIG)).as("a setting that left the data").doesNotContain("MaxSessions 7");

        shell("echo 'DenyUsers edited' >>" + CONFIG);
        sshd("{}");
        assertThat(shell("cat " + CONFIG)).doesNotContain("DenyUsers");

        shell("printf 'Include /etc/ssh/sshd_config.d/*.conf\\nDenyUsers replaced\\n' >" + CONFIG);
        sshd("{}");
        assertThat(shell("cat " + CONFIG)).contains("DenyUsers replaced");
    }

    @Test
    void onlyWholeFilesOfTheModuleCount() {
        shell("cd /srv; printf same >equal; for file in copied edited mode; do echo '" + OLD_COMMENT
                + "' >$file; done");
        site.file("modules/other/module.yaml", "resources: [{file: /srv/other, content: x}]\n");
        String items = """
                  - {file: [/srv/equal, /srv/replaced, '/srv/we"ird {é}'], content: same}
                  - {line: /srv/edited, text: more}
                  - {file: /srv/mode, mode: "0600"}
                """;
        run(0, items, "--confirm");
        shell("echo by hand >/srv/replaced");

        assertThat(run(0, items, "--dry-run")).contains("its files: equal, we\"ird {é}\n");

        shell("rm -r /var/lib/suil");
        assertThat(run(0, items, "--dry-run")).contains("its files: copied, edited, mode\n");
    }

    @Test
    void fileCountsFromItsWritingEvenIfTheApplyFails() {
        shell("cd /srv; echo by hand >refused; echo by hand >written");
        site.file("modules/other/module.yaml", "resources: []\n");
        String items = """
                  - {file: /srv/written, content: new}
                  - {command: "sh -c {{ ask | sh }} >/answers", name: ask, creates: /answers}
                  - {file: /srv/refused, content: new, validate: "! test -f %s"}
                """;
        run(1, items, "--confirm");

        assertThat(shell("cat /answers")).isEqualTo("written");
        assertThat(run(0, items, "--dry-run")).contains("its files: written\n");
    }

    @Test
    void readyModulesKnowTheirFilesOnAHostWithoutTheList() {
        String role = "modules: [sshd]\nsshd: {settings: %s}\n";
        site.file("modules.yaml", "modules: {sshd: {builtin: true}}\n");
        site.file("data/roles/own.yaml", role.formatted("{MaxSessions: 7}"));
        SuilCommand.Result applied = BuiltSuil.of("a7dedb5e3").run(site.suil(), "apply", "--all", "--confirm");
        assertThat(applied.exit()).as(applied.all()).isZero();
        // Only the ledger can tell now.
        shell("sed -i 's/^# The first value wins/#&/' " + CONFIG);
        String files = "find /var/lib/suil -printf '%p %s %C@\\n'; ls -A /dev/shm /tmp";
        String before = shell(files);
        site.file("data/roles/own.yaml", role.formatted("{}"));

        SuilCommand.Result plan = site.suil().run("apply", "--all", "--dry-run");

        assertThat(plan.all())
                .contains("+1 line, 2 old lines go")
                .doesNotContain("keeps these lines", "sshd_config.kept");
        assertThat(shell(files)).isEqualTo(before).doesNotContain("ledger.list");
    }

    private void sshd(String settings) {
        site.file("data/roles/own.yaml", "modules: [sshd]\nsshd: {settings: " + settings + "}\n");
        site.apply("--all");
    }

    private String run(int exit, String items, String option) {
        site.file("data/roles/own.yaml", "modules: [other, own]\nown: {round: '" + option + "'}\n")
                .file("modules/own/module.yaml", ASKING + items);
        SuilCommand.Result result = site.suil().run("apply", "--all", option);
        assertThat(result.exit()).as(result.all()).isEqualTo(exit);
        return result.all();
    }

    private String shell(String line) {
        return nodes.shell(HOST, line);
    }
}
