package dev.suil.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Run;
import dev.suil.Suil;
import dev.suil.WorkspaceOptions;
import dev.suil.problem.Problem;
import dev.suil.testing.Tier;
import dev.suil.testkit.ssh.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input that can have no effect is named by {@code validate}, and by the runs that it concerns. */
final class NearMissesTest {

    @TempDir
    Path folder;

    private SmallSite site;

    @BeforeEach
    void layOut() {
        site = SmallSite.in(folder)
                .with("data/nodes/b.yaml", "role: db\n")
                .with("data/roles/db.yaml", "modules: [backup]\n")
                .with("facts/b/suil.yaml", "family: redhat\nrelease: \"9.4\"\n")
                .with("modules/backup/module.yaml", "resources: []\n");
    }

    private OpenWorkspace open() {
        return Suil.open(site.root(), WorkspaceOptions.defaults().withCache(folder.resolve("cache")));
    }

    private List<String> warnings(Run run) {
        return Suil.preview(open(), run).warnings().stream()
                .map(Problem::toString)
                .toList();
    }

    /** {@code runs} has the runs that must warn: the nodes {@code a} and {@code b}, the role {@code web}, or all. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data/os/RedHat/9.yaml              | m: {x: 1}        | b all     | 'redhat', not 'RedHat'
            data/os/ubuntu/12.yaml             | m: {x: 1}        | a web all | {distribution}
            data/os/SUSE/15.yaml               | m: {x: 1}        |           | 'suse', not 'SUSE'
            data/os/debian/bookworm.yaml       | m: {x: 1}        | a web all | '12', not 'bookworm'
            data/os/debian.yaml                | m: {x: 1}        | a web all | no pattern
            data/nodes/h2.YAML                 | role: web        | web all   | rename it to h2.yaml
            data/nodes/h3.yaml.txt             | role: db         | all       | rename it to h3.yaml
            data/nodes/h4                      | role: db         | all       | rename it to h4.yaml
            data/modules/m.YML                 | m: {x: 1}        | a web all | rename it to m.yaml
            data/modules/M.yaml                | m: {x: 1}        | a web all | 'm', not 'M'
            data/modules/bakup.yaml            | backup: {x: 1}   | b all     | 'backup', not 'bakup'
            data/modules/m.yaml                | port: 2222       | a web all | write 'm: {port: VALUE}'
            modules/m/data/main.yaml           | port: 2222       | a web all | write 'm: {port: VALUE}'
            modules/m/data/main.yaml.txt       | m: {x: 1}        | a web all | rename it to main.yaml
            modules/m/data/os/Debian/12.yaml   | m: {x: 1}        | a web all | 'debian', not 'Debian'
            modules/m/data/debian/12.yaml      | m: {x: 1}        | a web all | data/os/FAMILY
            modules/m/Schema.yaml              | type: object     | a web all | rename it to schema.yaml
            modules/m/require.yaml             | all: [backup]    | a web all | rename it to requires.yaml
            modules/m/tests/main.YAML          | x: {}            |           | rename it to main.yaml
            modules/m/requires.yaml            | depends: [backup] | a web all | no host matches the key 'depends'
            modules/m/requires.yaml            | Debian: [backup] | a web all | did you mean 'debian'
            modules/backup/requires.yaml       | redhat/9: [m]    | b all     | did you mean 'redhat/9.4'
            modules.YAML                       | modules: {}      |           | rename it to modules.yaml
            data/roles/web.yaml | {modules: [m], backup: {at: 3}} | a web all | does not have the module 'backup'
            data/nodes/a.yaml   | {role: web, backup: {at: 3}}    | a web all | does not have the module 'backup'
            data/nodes/a.yaml   | {role: web, whatever: 1}        | a web all | uses the key 'whatever'
            data/roles/web.yaml | modules: [m, sshd]              | a web all | sshd: {builtin: true}
            """)
    void isNamedOnceWithItsPlace(String path, String content, String runs, String says) {
        site.with(path, content + "\n").with("data/modules/sshd.yaml", content.contains("sshd") ? "sshd: {}\n" : "");
        List<String> concerned = runs == null ? List.of() : List.of(runs.split(" "));

        assertThat(LayerTyposTest.findings(open()).stream().map(Problem::toString))
                .filteredOn(warning -> warning.startsWith(path + ":"))
                .singleElement()
                .asString()
                .contains(says);
        for (Run run : List.of(Run.node("a"), Run.node("b"), Run.role("web"), Run.all())) {
            List<String> warnings = warnings(run);
            if (concerned.contains(run.name().isEmpty() ? "all" : run.name())) {
                assertThat(warnings)
                        .as("%s", run)
                        .singleElement()
                        .asString()
                        .startsWith(path + ":")
                        .contains(says);
            } else {
                assertThat(warnings).as("%s", run).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data/nodes/README.md         | text
            data/nodes/h5.yaml.bak       | role: web
            data/os/debian/12.yaml       | backup: {at: 3}
            data/os/debian/13.yaml       | m: {x: 1}
            modules/m/data/backup.yaml   | backup: {paths: [/srv]}
            modules/m/requires.yaml      | {all: [], suse: [backup], debian/13: [backup], void: [backup]}
            data/roles/web.yaml          | {modules: [m], backup: {at: 3}, m: {x: !REF "{backup.at}"}}
            data/roles/web.yaml          | {modules: [m], site: {dc: x}, m: {x: !LOOKUP {field: site.dc}}}
            """)
    void inputThatCanHaveAnEffectIsNotNamed(String path, String content) {
        site.with(path, content + "\n");

        assertThat(open().check().warnings()).isEmpty();
        assertThat(warnings(Run.node("a"))).isEmpty();
        assertThat(warnings(Run.all())).isEmpty();
    }

    @Test
    void settingsInARoleAreUsedIfOneOfItsNodesHasTheModule() {
        site.with("data/roles/web.yaml", "modules: [m]\nbackup: {at: 3}\n")
                .with("data/nodes/c.yaml", "role: web\nmodules: [backup]\n");

        assertThat(warnings(Run.node("a"))).isEmpty();
    }

    @Test
    void runNamesAKeyInTheFirstFewNodeFilesAndValidateInAll() {
        for (int i = 0; i < 8; i++) {
            site.with("data/nodes/n" + i + ".yaml", "role: web\nbackup: {at: 3}\n");
        }

        assertThat(warnings(Run.all())).hasSize(5);
        assertThat(open().check().warnings()).hasSize(8);
    }

    @Test
    void folderInUpperCaseConcernsANodeWhoseOsIsUnknown() throws IOException {
        Files.delete(site.root().resolve("facts/a/suil.yaml"));
        site.with("data/os/RedHat/9.yaml", "m: {x: 1}\n");

        assertThat(site.run("apply --node a")).contains("data/os/RedHat/9.yaml");
    }

    @Test
    void unknownNodeNamesTheFileThatWasMeant() {
        site.with("data/nodes/h3.yaml.txt", "role: web\n");

        assertThat(site.refused("config --node h3")).contains("data/nodes/h3.yaml.txt is not read");
    }

    @Test
    void runOfOneNodeDoesNotLookAtTheOthers() {
        OpenWorkspace workspace = open();

        workspace.resolve(Run.node("a"));

        site.with("data/nodes/b.yaml", "role: other\n").with("data/nodes/new.yaml", "role: web\n");
        assertThat(workspace.refresh()).isSameAs(workspace);
        site.with("data/nodes/a.yaml", "role: other\n");
        assertThat(workspace.refresh()).isNotSameAs(workspace);
    }

    @Test
    @Tag(Tier.VERIFY)
    void dryRunNamesWhatItIgnoresAndWhatADiffHides() throws IOException {
        Path script = Files.writeString(folder.resolve("run"), "#!/bin/sh\ntrue\n");
        site.with("modules/m/files/run", "#!/bin/sh\r\ntrue\r\n")
                .with("modules/m/module.yaml", "resources:\n  - {file: " + script + ", source: run}\n")
                .with("data/modules/m.yaml.j2", "m: {}\n");
        try (EmbeddedNode host = SmallSite.host(folder)) {
            assertThat(site.on(host).run("apply --node a --dry-run"))
                    .contains("data/modules/m.yaml.j2", "line ends differ: LF before, CRLF now", "ends in CR");
        }
    }

    @ParameterizedTest
    @CsvSource({"'#!/bin/sh<CR>', ends in CR", "<MARK>#!/bin/sh, byte order mark"})
    void scriptThatCannotStartGetsAWarningEveryTime(String line, String says) {
        site.with("modules/m/files/run", line.replace("<CR>", "\r").replace("<MARK>", "\uFEFF") + "\ntrue\n")
                .with("modules/m/module.yaml", "resources:\n  - {file: /srv/run, source: run}\n");

        for (String command : List.of("validate", "config --node a", "config --node a")) {
            assertThat(site.run(command)).contains("modules/m/module.yaml:2", "file /srv/run", says);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | os.family == "Debian"             | did you mean 'debian'
            false | "ubuntu" != os.family             | os.family is never 'ubuntu'
            true  | os.family in ["redhat", "debain"] | did you mean 'debian'
            true  | os.release == 12                  |
            true  | node.role == "wbe"                | did you mean 'web'
            true  | node.labels.env == "prdo"         | has 'prod'
            true  | node.labels.env == "test"         |
            false | os.release == 12                  |
            true  | os.family in ["debian", "ubuntu"] |
            true  | os.family == "void"               |
            true  | node.role in ["db", "web2", "lb"] |
            true  | ansible_os_family == "Debian"     |
            """)
    void conditionThatNeverMatchesIsRefused(boolean jinja, String condition, String says) {
        site.with("data/nodes/b.yaml", "role: db\nlabels: {env: prod}\n");
        site.with(
                "modules/backup/module.yaml",
                "resources: [{file: /a, content: a, when: '" + condition + "'}]\n"
                        + (jinja ? "templates: jinja\n" : ""));

        assertThat(open().check().warnings()).noneMatch(one -> one.toString().startsWith("modules/backup/"));
        assertThat(open().check().problems())
                .hasSize(says == null ? 0 : 1)
                .allSatisfy(error -> assertThat(error)
                        .asString()
                        .startsWith("modules/backup/module.yaml:1")
                        .contains(says));
    }
}
