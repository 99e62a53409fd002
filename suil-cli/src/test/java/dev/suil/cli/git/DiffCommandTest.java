package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.LayerSource;
import dev.suil.Run;
import dev.suil.WorkspaceOptions;
import dev.suil.cli.demo.ExampleWorkspace;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.ssh.GitDiff;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(programs = "git")
@Tag(Tier.VERIFY)
class DiffCommandTest {

    @TempDir
    Path scratch;

    private Repository site() {
        Repository site = Repository.in(scratch.resolve("repository"))
                .file("site/data/common.yaml", "lookups: workspace\n")
                .file("site/data/modules/m.yaml", "m: {text: old}\n")
                .file("site/data/roles/web.yaml", "modules: [m]\n")
                .file("site/data/nodes/a.yaml", "role: web\n")
                .file("site/data/nodes/b.yaml", "role: web\n")
                .file("site/modules/m/module.yaml", "resources: [{file: /etc/m, content: '{{ text }}'}]\n");
        site.commit();
        return site;
    }

    private SuilCommand.Result suil(String line) {
        return SuilCommand.in(scratch.resolve("repository/site"), scratch).line("suil " + line);
    }

    @Test
    void aNewAddressShowsTheLoadBalancersFileAndTheLineThatCausedIt() throws IOException {
        Repository example = Repository.in(scratch.resolve("repository"));
        Path node =
                ExampleWorkspace.copyTo(example.folder().resolve("site")).resolve("data/nodes/web-01.example.com.yaml");
        example.commit();
        Files.writeString(node, Files.readString(node).replace("192.0.2.12", "192.0.2.99"));

        assertThat(suil("diff --node lb-01.example.com --scope workspace").out())
                .contains("/etc/haproxy/haproxy.cfg", "192.0.2.99", "data/nodes/web-01.example.com.yaml:3");
    }

    @Test
    void editThatAnApplyWouldRefuseFailsAndItsCorrectionDoesNot() {
        Repository site = site().file("site/data/nodes/a.yaml", "role: web\nm: {txet: new}\n");
        SuilCommand.Result slip = suil("diff");
        site.commit();
        site.file("site/data/nodes/a.yaml", "role: web\nm: {text: new}\n");
        SuilCommand.Result corrected = suil("diff");
        site.file("site/modules/m/module.yaml", "resources: [{file: /m, content: a}, {file: /m, content: b}]\n");

        assertThat(slip.exit()).isEqualTo(3);
        assertThat(slip.all()).contains("data/nodes/a.yaml:2", "did you mean 'text'");
        assertThat(corrected.exit()).as(corrected.all()).isZero();
        assertThat(corrected.all()).contains("/etc/m").doesNotContain("did you mean");
        assertThat(suil("diff").exit()).isEqualTo(3);
    }

    @Test
    void changedSavedFactsAreAWarningButThoseOfANewNodeAreNot() {
        Repository site = site();
        site.file("site/facts/a/suil.yaml", "{family: debian, release: '12'}\n").commit();
        assertThat(suil("diff HEAD~1 HEAD --json").out()).doesNotContain("saved facts");

        site.file("site/facts/a/suil.yaml", "{family: debian, release: '13'}\n");
        assertThat(suil("diff --json").out()).contains("saved facts differ", "facts/a/suil.yaml");
        site.commit();
        SuilCommand.Result committed = suil("diff HEAD~1 HEAD --detailed-exit-code");

        assertThat(committed.all()).contains("saved facts differ");
        assertThat(committed.exit()).isZero();
    }

    @Test
    void endOfAccessSaysOnceWhatAHostKeepsThatHadItBefore() {
        String module = "site/modules/m/module.yaml";
        String people = "resources: [{user: [ann, lee], groups: [sudo]}, {file: /etc/m, content: x}]\n";
        Repository site = site().file(module, people);
        site.commit();

        site.file("site/data/common.yaml", "deployment: {adopt_access: no}\n").commit();
        site.file(module, "resources: [{user: [ann, lee], groups: [sudo]}]\n");
        String stays = "Access that a host had before suil";
        assertThat(suil("diff").out()).doesNotContain(stays).containsOnlyOnce("had them before suil");
        site.file(module, "resources: [{user: [ann, lee], absent: yes}]\n");
        assertThat(suil("diff").out()).contains("lee no longer logs in").doesNotContain(stays);
        site.file(module, "resources: [{user: [ann, lee]}]\n");
        assertThat(suil("diff").out()).containsOnlyOnce(stays);
        site.file(module, "resources: []\n");
        assertThat(suil("diff").out()).containsOnlyOnce("adopt_access");

        site.file("site/data/common.yaml", "deployment: {}\n")
                .file(module, people)
                .commit();
        site.file(module, "resources: [{user: [ann, lee]}]\n");
        assertThat(suil("diff").out()).contains("lee leaves the group sudo").doesNotContain(stays, "closes only");
        site.file(module, "resources: []\n");
        assertThat(suil("diff").out()).containsOnlyOnce("closes only").doesNotContain(stays, "waits");
        site.file("site/data/roles/web.yaml", "modules: []\n");
        assertThat(suil("diff").out()).contains("lee no longer logs in").doesNotContain("waits");
    }

    @Test
    void editedListOfMembersShowsWhoComesAndGoes() {
        String module = "site/modules/m/module.yaml";
        Repository site = site().file(module, "resources: [{group: sudo, members: [ann, lee]}]\n");
        site.commit();
        site.file(module, "resources: [{group: sudo, members: [ann, kim]}]\n");

        assertThat(suil("diff").out())
                .contains("+ kim joins the group sudo", "- lee leaves the group sudo")
                .doesNotContain("ann joins", "before suil");
    }

    @Test
    void unknownModuleIsAnErrorAndNoWarning() {
        site().file("site/data/roles/web.yaml", "modules: [m, nginx]\n");

        assertThat(suil("diff").all()).contains("[module.unknown]").doesNotContain("[module.data-only]");
    }

    @Test
    void valueThatASharedBlockShowsIsNotRepeatedForEachNode() {
        Repository site = site().file(
                        "site/modules/m/module.yaml",
                        "resources: [{file: /etc/m, content: \"{{ sites.values() | join }}\"}]\n")
                .file("site/data/roles/web.yaml", "modules: [m]\nbuild: one\n")
                .file("site/data/nodes/a.yaml", "role: web\nm: {sites: {first: !REF '{build}'}}\n")
                .file("site/data/nodes/b.yaml", "role: web\nm: {sites: {second: !REF '{build}'}}\n");
        site.commit();
        site.file("site/data/roles/web.yaml", "modules: [m]\nbuild: two\n");

        assertThat(suil("diff").out()).containsOnlyOnce("two").doesNotContain("settings", "\na\n");
    }

    @Test
    void aBranchIsComparedWithWhereItBeganAndTheCheckoutStaysAsItIs() {
        Repository site = site();
        site.git("checkout", "-qb", "mine");
        site.file("site/data/modules/m.yaml", "m: {text: mine}\n").commit();
        site.git("checkout", "-q", "main");
        site.file("site/data/nodes/later.yaml", "role: web\n").commit();
        site.file("site/data/modules/m.yaml", "m: {text: unsaved}\n");
        String status = site.git("status", "--porcelain", "--ignored", "--branch");

        SuilCommand.Result branch = suil("diff main...mine --detailed-exit-code");

        assertThat(branch.exit()).isEqualTo(4);
        assertThat(branch.out()).containsOnlyOnce("+mine").doesNotContain("later", "unsaved");
        assertThat(suil("diff main mine").out()).contains("later");
        assertThat(suil("diff").out()).contains("+unsaved");
        assertThat(suil("diff main main --detailed-exit-code").exit()).isZero();
        assertThat(site.git("status", "--porcelain", "--ignored", "--branch")).isEqualTo(status);
    }

    @Test
    void theSameEditIsShownOnceAlthoughTheFilesDiffer() {
        Repository site = site().file(
                        "site/modules/m/module.yaml",
                        "resources: [{file: /etc/m, content: \"{{ node.name }}\\n{{ text }}\\n\"}]\n");
        site.commit();
        site.file("site/data/modules/m.yaml", "m: {text: new}\n");

        assertThat(suil("diff").out()).startsWith("a, b").containsOnlyOnce("+new");
    }

    @Test
    void eachRevisionHasItsOwnGitAttributes() {
        Repository site = site().file("site/modules/m/module.yaml", "resources: [{file: /etc/m, source: m.txt}]\n");
        site.file("site/modules/m/files/m.txt", "line\n").commit();
        site.file(".gitattributes", "*.txt text eol=crlf\n").commit();

        assertThat(suil("diff HEAD~1 HEAD").out()).contains("file /etc/m", "CRLF");
    }

    @Test
    void aGitModuleIsComparedAtItsTwoVersions() {
        Repository module = Repository.in(scratch.resolve("g"));
        module.file("module.yaml", "resources: [{file: /etc/g, content: first}]\n")
                .release("v1.0.0");
        module.file("module.yaml", "resources: [{file: /etc/g, content: second}]\n")
                .release("v2.0.0");
        String entry = "modules:\n  g: {git: '" + module.url() + "', version: %s}\n";
        Repository site = site().file("site/data/roles/web.yaml", "modules: [m, g]\n");
        site.file("site/modules.yaml", entry.formatted("v1.0.0")).commit();
        site.file("site/modules.yaml", entry.formatted("v2.0.0"));

        assertThat(suil("diff").all()).contains("-first", "+second");
    }

    @Test
    void aShallowCloneSaysHowToGetTheRevision() {
        Repository site = site();
        site.commit();
        site.git("clone", "-q", "--depth=1", site.url(), "../shallow");

        SuilCommand.Result result =
                SuilCommand.in(scratch.resolve("shallow/site"), scratch).run("diff", "HEAD~1");

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("HEAD~1", "git fetch --unshallow");
    }

    @Test
    void textStaysTextAndMarkdownFitsAComment() {
        Repository site =
                site().file("site/data/modules/m.yaml", "m: {text: \"```\\n<script>alert(1)</script>\\e[31m\"}\n");

        assertThat(suil("diff").out()).doesNotContain("\u001b");
        assertThat(suil("diff --format html").out())
                .contains("&lt;script&gt;alert(1)")
                .doesNotContain("<script>alert");
        assertThat(suil("diff --format markdown").out()).containsPattern("(?s)````diff.*<script>.*````");

        for (int i = 0; i < 200; i++) {
            site.file("site/data/nodes/n" + i + ".yaml", "role: web\nm: {text: old}\n");
        }
        site.commit();
        for (int i = 0; i < 200; i++) {
            site.file(
                    "site/data/nodes/n" + i + ".yaml",
                    "role: web\nm: {text: \"" + ("ü".repeat(40) + i + "\\n").repeat(9) + "\"}\n");
        }
        String markdown = suil("diff --format markdown").out();
        assertThat(markdown.getBytes(StandardCharsets.UTF_8).length).isLessThan(65_536);
        assertThat(markdown).containsPattern("Not shown: \\d+ diffs");
    }

    @Test
    void aCopiedNodeOfTheExampleMayChange() throws IOException {
        Repository example = Repository.in(scratch.resolve("repository"));
        Path nodes = ExampleWorkspace.copyTo(example.folder().resolve("site")).resolve("data/nodes");
        example.commit();
        Files.copy(nodes.resolve("db-01.example.com.yaml"), nodes.resolve("db-02.example.com.yaml"));

        SuilCommand.Result diff = suil("diff --diff=full");

        assertThat(diff.out())
                .as(diff.err())
                .contains("db-02.example.com", "it asks its host")
                .doesNotContain("1@localhost");
    }

    @Test
    void aNewPortOfTheReadyFirewallIsShown() {
        Repository site = site().file("site/data/roles/web.yaml", "modules: [firewall]\n");
        site.file("site/modules.yaml", "modules: {firewall: {builtin: true}}\n").commit();
        site.file("site/data/modules/firewall.yaml", "firewall: {open: {db: {ports: 5432}}}\n");

        assertThat(suil("diff").out()).contains("+ port 5432 opens to everyone", "+ firewall db  ports 5432");
    }

    @Test
    void aModuleBehindALinkOutOfTheRepositoryIsComparedByItsData() throws IOException {
        Repository site = site();
        Path module = site.folder().resolve("site/modules/m");
        Files.move(module, scratch.resolve("outside"));
        Files.createSymbolicLink(module, Path.of("../../../outside"));
        site.commit();
        assertThat(suil("diff --detailed-exit-code").exit()).isZero();

        site.file("site/data/modules/m.yaml", "m: {text: new}\n").commit();
        assertThat(suil("diff HEAD~ HEAD").out()).contains("+new").doesNotContain("may change");
        site.file("site/version", "2");
        assertThat(suil("diff").out()).contains("may change", "a link leaves the repository");
    }

    @Test
    void anyFileMayChangeWhatNixBuilds() {
        Repository site = site().file("site/modules/m/module.yaml", "resources: [{nixos: system.nix}]\n")
                .file("site/modules/m/system.nix", "{}\n")
                .file("site/plans.nix", "1\n");
        site.commit();
        assertThat(suil("diff --os nixos/24.11 --detailed-exit-code").exit()).isZero();

        site.file("site/plans.nix", "2\n").file("hosts/a.nix", "{}\n").commit();
        assertThat(suil("diff HEAD~ HEAD --os nixos/24.11").out())
                .contains("may change", "plans.nix", "../hosts/a.nix");
    }

    @Test
    void aRemovedSubmoduleNeedsNoCheckout() {
        Repository site = site();
        site.git("update-index", "--add", "--cacheinfo", "160000," + "1".repeat(40) + ",site/modules/gone");
        site.git("commit", "-qm", "Add a submodule");
        site.file("site/data/modules/m.yaml", "m: {text: new}\n").commit();

        assertThat(suil("diff HEAD~").out()).contains("+new");
    }

    @Test
    void aProgramGivesItsOwnNodes() throws IOException {
        Repository site = site();
        site.git("rm", "-rq", "site/data/nodes");
        site.commit();
        site.file("site/data/modules/m.yaml", "m: {text: new}\n");
        LayerSource nodes = new LayerSource() {
            @Override
            public Set<String> names(String folder) {
                return folder.equals("data/nodes") ? Set.of("own.yaml") : Set.of();
            }

            @Override
            public Optional<LayerSource.Text> read(String path) {
                return Optional.of(path)
                        .filter("data/nodes/own.yaml"::equals)
                        .map(name -> new LayerSource.Text(name, "role: web".getBytes(StandardCharsets.UTF_8)));
            }
        };
        GitDiff diff = GitDiff.of(site.folder().resolve("site")).withCache(scratch.resolve("cache"));

        assertThatThrownBy(() -> diff.between("HEAD", null, Run.all(), null))
                .hasMessageContaining("neither revision has a node");
        assertThat(diff.withOptions(WorkspaceOptions.defaults().withSource(nodes))
                        .between("HEAD", null, Run.all(), null)
                        .nodes())
                .containsExactly("own");
    }
}
