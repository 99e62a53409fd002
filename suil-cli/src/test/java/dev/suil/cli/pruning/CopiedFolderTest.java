package dev.suil.cli.pruning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.suil.cli.testing.BuiltSite;
import dev.suil.cli.testing.PruningHost;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A {@code directory} with a {@code source}: the order of its steps, and its row. */
@Tag(Tier.CI)
@Tag(Subject.PRUNING)
final class CopiedFolderTest extends PruningHost {

    private static final String SITE = "{directory: HOST/site, source: site}";
    private static final String PURGED = "{directory: HOST/site, source: site, purge: yes}";
    private static final String RELEASE = "{directory: HOST/rN, source: site}, {link: HOST/current, target: rN}";

    @Test
    void newNamesComeFirstThenChangedFilesThenRemovals() throws IOException {
        resources(PURGED);
        source("1", "a.1", "index", "sub/z.1");
        apply();
        source("2", "a.2", "index", "sub/z.2");
        resources("{file: HOST/before}", PURGED, "{file: HOST/after}");

        assertThat(steps())
                .containsExactly(
                        "file before",
                        "file site/a.2",
                        "file site/sub/z.2",
                        "file site/index",
                        "directory site",
                        "leftover file site/sub/z.1",
                        "file after");
        prune();
        assertThat(host.resolve("site").toFile().list()).containsExactlyInAnyOrder("a.2", "index", "sub");
        assertThat(prune()).contains("nothing to do");
    }

    @Test
    void newFolderAndNewModeComeBeforeTheFiles() throws IOException {
        resources(PURGED);
        source("1", "a", "b");
        assertThat(steps()).containsExactly("directory site", "file site/a", "file site/b");
        apply();

        resources(PURGED.replace("}", ", mode: '0700'}"));
        source("1", "a", "c");

        assertThat(steps()).containsExactly("directory site", "file site/c");
    }

    @Test
    void orderHoldsIfAnEarlierCommandMakesTheApplyPlanAgain() throws IOException {
        resources(PURGED);
        source("1", "a.1", "index");
        apply();
        source("2", "index", "sub/z.2");
        resources("{command: touch HOST/built, creates: HOST/built}", PURGED);

        assertThat(suil(0, "apply --all --confirm -v"))
                .containsSubsequence("write HOST/site/sub/z.2 (", "write HOST/site/index (", "HOST/site (");
        assertThat(host.resolve("site/a.1")).doesNotExist();
    }

    @Test
    void folderThatAnEarlierCommandDeletesIsCreatedBeforeItsFiles() throws IOException {
        resources(PURGED);
        source("1", "a.1", "index");
        apply();
        source("2", "a.2", "index");
        resources("{command: 'rm -r HOST/site; touch HOST/wiped', creates: HOST/wiped}", PURGED);

        apply();

        assertThat(host.resolve("site").toFile().list()).containsExactlyInAnyOrder("a.2", "index");
    }

    @Test
    void whatIsInTheWayOrGivesAccessGoesEarly() throws IOException {
        resources(SITE);
        source("1", "authorized_keys", "index", "x", "y/old");
        apply();
        source("2", "index", "x/new", "y");

        assertThat(steps())
                .containsExactly(
                        "leftover file site/authorized_keys",
                        "leftover file site/x",
                        "directory site/x",
                        "file site/x/new",
                        "leftover file site/y/old",
                        "leftover directory site/y",
                        "file site/y",
                        "file site/index");
        prune();
        assertThat(host.resolve("site/y")).hasContent("2");
    }

    @Test
    void liveReleaseIsEmptiedAfterTheSwitch() throws IOException {
        resources(RELEASE.replace("rN", "r1"));
        source("1", "index");
        apply();
        resources(RELEASE.replace("rN", "r2"));

        assertThat(steps())
                .containsExactly(
                        "directory r2",
                        "file r2/index",
                        "link current",
                        "leftover file r1/index",
                        "leftover directory r1");
    }

    @Test
    void neitherHandlerNorLaterValidationSeesTwoVersionsOfARenamedFile() throws IOException {
        String module = """
                resources:
                  - {directory: HOST/site, source: site, notify: load}
                  - {file: HOST/main, content: VERSION, validate: 'ls HOST/site >>HOST/seen; : %s', notify: load}
                handlers: {load: {command: 'ls HOST/site >>HOST/seen'}}
                """;
        module("m", module.replace("VERSION", "one"));
        source("1", "old");
        apply();
        module("m", module.replace("VERSION", "two"));
        source("1", "new");

        prune();

        assertThat(host.resolve("seen")).hasContent("old\nold\nnew\nnew");
    }

    @Test
    void rollbackBringsTheOldReleaseBack() throws IOException {
        module("m", """
                resources: [{directory: HOST/site, source: site, purge: yes, notify: load}]
                handlers: {load: {go_back: yes, command: 'grep -q "release 1" HOST/site/index.html'}}
                """);
        build(1, 12);
        apply();
        build(2, 12);

        suil(1, "apply --all --confirm --prune");

        build(1, 12);
        assertThat(prune()).contains("nothing to do");
        assertThat(host.resolve("site/static").toFile().list()).hasSize(6);
    }

    @Test
    void linkBecomesAFolderWhereOthersCanWrite() throws IOException {
        resources(SITE.replace("}", ", mode: '0775'}"));
        source("1", "real/file");
        Files.createSymbolicLink(workspace().resolve("modules/m/files/site/other"), Path.of("real"));
        apply();
        source("1", "real/file", "other/file", "other/deep/file");

        prune();

        assertThat(Files.isSymbolicLink(host.resolve("site/other"))).isFalse();
        assertThat(host.resolve("site/other/deep/file")).hasContent("1");
        resources();
        prune();
        assertThat(host.resolve("site")).doesNotExist();
    }

    @Test
    void privateKeyAndEditedFileStayAmongManyRemovals() throws IOException {
        resources(SITE);
        source("1", "a", "b", "c", "d", "edited", "index");
        write("modules/m/files/site/key", "-----BEGIN PRIVATE KEY-----");
        apply();
        Files.writeString(host.resolve("site/edited"), "theirs");
        source("1", "index");

        assertThat(prune()).contains("private key");

        assertThat(host.resolve("site").toFile().list()).containsExactlyInAnyOrder("edited", "index", "key");
    }

    @Test
    void fileIsReadWholeIfALineInItIsPrunedToo() throws IOException {
        Path file = Files.writeString(host.resolve("conf"), "theirs\n");
        resources("{line: HOST/conf, text: a}", "{file: HOST/conf, content: x, force: no, mode: '0600'}");
        apply();
        resources();

        prune();

        assertThat(file).hasContent("theirs");
    }

    @Test
    void releaseIsOneRow() throws IOException {
        resources(PURGED);
        build(1, 600);
        Files.writeString(workspace().resolve("modules/m/files/site/index.html"), "one\n");
        assertThat(apply()).contains("+ directory HOST/site 601 new");
        build(2, 600);
        Files.writeString(workspace().resolve("modules/m/files/site/index.html"), "two\n");

        assertThat(suil(0, "apply --all --dry-run")).contains("300 files in HOST/site (can be pruned)");
        assertThat(suil(0, "apply --all --dry-run --prune --diff full")).contains("- file HOST/site/static/app0.1.js");
        assertThat(suil(0, "apply --all --dry-run --prune --json")).doesNotContain("folders");
        for (String how : List.of("--dry-run", "--confirm")) {
            String text = SuilCommand.in(workspace(), folder)
                    .line("suil apply --all --prune " + how)
                    .all();
            assertThat(text).contains("/site  600 new, 1 changed, 600 removed", "-one", "+two");
            assertThat(text.lines()).as(text).hasSizeLessThanOrEqualTo(15);
        }
    }

    @Test
    void lastReleaseBehindALinkIsOneRow() throws IOException {
        resources(RELEASE.replace("rN", "r1"));
        build(1, 10);
        apply();
        resources(RELEASE.replace("rN", "r2"));

        assertThat(prune())
                .contains("- directory HOST/r1 11 removed", "+ directory HOST/r2 11 new")
                .doesNotContain(".js");
    }

    @Test
    void refusalCountsTheFilesAndNamesAccess() throws IOException {
        write("data/nodes/a.yaml", "{role: web, deployment: {prune: reviewed}}");
        resources(SITE);
        build(1, 10);
        write("modules/m/files/site/authorized_keys", "key");
        apply();
        build(2, 10);

        assertThat(suil(1, "apply --all --confirm"))
                .contains("- file HOST/site/authorized_keys", "10 new, 1 changed, 10 removed")
                .containsPattern("'reviewed':.* 10 files in HOST/site")
                .containsPattern("'reviewed':.* file HOST/site/authorized_keys");
    }

    @Test
    void fewFilesAndThoseOfOthersAreNamed() throws IOException {
        resources(PURGED);
        source("1", "index", "sub/old");
        apply();
        source("1", "index", "sub/new");
        assertThat(prune()).contains("- file HOST/site/sub/old", "+ file HOST/site/sub/new");

        Files.writeString(host.resolve("site/upload"), "theirs");
        build(1, 10);

        assertThat(prune())
                .containsPattern("Removals.*directory HOST/site .*upload")
                .contains("11 new");
    }

    @Test
    void planWithAnotherOrderIsRefused() throws IOException {
        resources(PURGED, "{file: HOST/x}", "{file: HOST/y}");
        source("1", "a.1", "index", "sub/z.1");
        apply();
        Files.delete(host.resolve("x"));
        Files.delete(host.resolve("y"));
        source("2", "a.2", "index", "sub/z.2");
        ObjectNode saved = plan();
        ObjectNode plan = saved.deepCopy();
        ArrayNode steps = (ArrayNode) plan.at("/nodes/0/resources");
        List<JsonNode> sorted = new ArrayList<>();
        steps.forEach(sorted::add);
        sorted.sort(Comparator.comparing(step -> step.get("resource").asText().replaceFirst("^leftover", "a")));
        steps.removeAll().addAll(sorted);
        assertThat(applyPlan(1, plan)).contains("order");

        assertThat(applyPlan(0, saved)).contains("1 changed");
    }

    @Test
    void moduleTestPassesOnlyWithTheOrderOfTheApply() throws IOException {
        resources("{directory: /srv/site, source: site}");
        write("modules/m/files/site/index.html", "page");
        write("modules/m/files/site/main.js", "script");
        String test = """
                edit:
                  state: {file: {/srv/site: {type: directory}, /srv/site/index.html: {content: old}}}
                  want: {changes: [file /srv/site/%s, file /srv/site/%s]}""";

        write("modules/m/tests/main.yaml", test.formatted("main.js", "index.html"));
        assertThat(suil(0, "test")).contains("1 test passed");

        write("modules/m/tests/main.yaml", test.formatted("index.html", "main.js"));
        assertThat(suil(1, "test")).contains("order");
    }

    private void source(String content, String... names) throws IOException {
        Path source = workspace().resolve("modules/m/files/site");
        if (Files.exists(source)) {
            FileTrees.delete(source);
        }
        for (String name : names) {
            write("modules/m/files/site/" + name, content);
        }
    }

    private void build(int release, int scripts) throws IOException {
        BuiltSite.build(workspace().resolve("modules/m/files/site"), release, scripts);
    }

    private ObjectNode plan() throws IOException {
        suil(0, "apply --all --dry-run --prune --out plan.json");
        return (ObjectNode)
                new ObjectMapper().readTree(workspace().resolve("plan.json").toFile());
    }

    private String applyPlan(int exit, ObjectNode plan) throws IOException {
        write("plan.json", plan.toString());
        return suil(exit, "apply --plan plan.json --confirm");
    }

    private List<String> steps() throws IOException {
        List<String> steps = new ArrayList<>();
        plan().at("/nodes/0/resources")
                .forEach(step -> steps.add(step.get("resource").asText().replace(host + "/", "")));
        return steps;
    }
}
