package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.Run;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.diff.WorkspaceDiff;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.ssh.GitDiff;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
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

/** What {@code suil diff} says about a {@code directory} with a {@code source}. */
@Needs(programs = "git")
@Tag(Tier.VERIFY)
final class DiffOfFoldersTest {
    private static final String MODULE = "site/modules/m/module.yaml";
    private static final String FILES = "site/modules/m/files/";
    private static final String DIST = FILES + "dist/";

    @TempDir
    Path scratch;

    private Repository site;

    @BeforeEach
    void workspace() {
        site = Repository.in(scratch.resolve("repository"))
                .file("site/data/common.yaml", "")
                .file("site/data/roles/web.yaml", "modules: [m]\n")
                .file("site/data/nodes/a.yaml", "role: web\n")
                .file("site/data/nodes/b.yaml", "role: web\n")
                .file(MODULE, module("ann", "old"));
    }

    private static String module(String owner, String text) {
        return "resources:\n- {directory: /www, source: dist, owner: %s}\n- {directory: /srv}\n".formatted(owner)
                + "- {file: /etc/m, content: " + text + "}\n";
    }

    @Test
    void eachFileCitesItsOwnSource() throws IOException {
        List.of("a", "b", "gone/c", "kept/d").forEach(name -> site.file(DIST + name, name + "\n"));
        site.commit();
        site.file(DIST + "a", "1\n").file(DIST + "kept/d", "2\n").file(DIST + "new/c", "gone/c\n");
        FileTrees.delete(site.folder().resolve(DIST + "gone"));

        assertThat(rows(diff("HEAD")))
                .containsExactlyInAnyOrder(
                        "changed file /www/a [files/dist/a:1]",
                        "changed file /www/kept/d [files/dist/kept/d:1]",
                        "added directory /www/new [files/dist/new/c]",
                        "added file /www/new/c [files/dist/new/c]",
                        "removed directory /www/gone [files/dist/gone/c in the old revision]",
                        "removed file /www/gone/c [files/dist/gone/c in the old revision]");
    }

    @Test
    void editOfTheItemsDataIsACauseOfEachFile() throws IOException {
        site.file(MODULE, module("'{{ who }}'", "old")).file("site/data/modules/m.yaml", "m: {who: ann}\n");
        site.file(DIST + "a", "a\n").file(DIST + "sub/b", "b\n").commit();
        site.file("site/data/modules/m.yaml", "m: {who: lee}\n").file(DIST + "sub/b", "2\n");

        assertThat(rows(diff("HEAD")))
                .containsExactlyInAnyOrder(
                        "changed directory /www [data/modules/m.yaml:1]",
                        "changed file /www/a [data/modules/m.yaml:1]",
                        "changed directory /www/sub [data/modules/m.yaml:1]",
                        "changed file /www/sub/b [data/modules/m.yaml:1, files/dist/sub/b:1]");
    }

    @Test
    void linkIsTheCauseOfWhatItBecomes() throws IOException {
        site.file(DIST + "a", "a\n").file(FILES + "logo", "logo\n");
        Files.createSymbolicLink(site.folder().resolve(DIST + "logo"), Path.of("../logo"));
        site.commit();
        site.file(DIST + "a", "1\n").file(FILES + "logo", "2\n");
        Files.createSymbolicLink(site.folder().resolve(DIST + "index"), Path.of("a"));

        assertThat(rows(diff("HEAD")))
                .containsExactlyInAnyOrder(
                        "changed file /www/a [files/dist/a:1]",
                        "changed file /www/logo [files/dist/logo:1]",
                        "added link /www/index [files/dist/index]");
    }

    @ParameterizedTest
    @CsvSource({"dist,true", "dist,false", "dist/,true", "dist/,false", "**/dist/*,true", "**/dist/*,false"})
    void ignoredSourceIsNamedAndTheRestIsCompared(String pattern, boolean built) throws IOException {
        site.file(".gitignore", pattern + "\n!.gitkeep\n");
        if (pattern.endsWith("*")) {
            site.file(DIST + ".gitkeep", "");
        }
        site.commit();
        if (built) {
            site.file(DIST + "index.html", "page\n").file(DIST + "js/app.js", "app\n");
        }
        assertThat(rowsWithout("dist", diff("HEAD"))).isEmpty();
        site.file(MODULE, module("lee", "new")).commit();

        for (String revisions : List.of("HEAD~1", "HEAD~1..HEAD", "HEAD~1...HEAD")) {
            assertThat(rowsWithout("dist", diff(revisions)))
                    .containsExactly("changed directory /www [module.yaml:2]", "changed file /etc/m [module.yaml:4]");
        }
    }

    @Test
    void sourceCanIgnoreItsOwnFiles() throws IOException {
        site.file(DIST + ".gitignore", "*\n!.gitignore\n")
                .file(DIST + "a", "a\n")
                .commit();

        assertThat(rowsWithout("dist", diff("HEAD"))).isEmpty();
        assertThat(rowsWithout("dist", diff("HEAD..HEAD"))).isEmpty();
    }

    @Test
    void moduleInJavaFollowsTheSameRules() throws IOException {
        Files.delete(site.folder().resolve(MODULE));
        site.file("site/modules/m/Site.java", """
                import dev.suil.module.Module;
                import dev.suil.module.Resources;

                public final class Site implements Module<Site.Configuration> {
                    public record Configuration(String who) {}

                    public Class<Configuration> configuration() {
                        return Configuration.class;
                    }

                    public void declare(Configuration configuration, Resources resources) {
                        resources.directory("/www").source("dist");
                        resources.directory("/docs").source("docs").owner(configuration.who());
                    }
                }
                """);
        site.file("site/data/modules/m.yaml", "m: {who: ann}\n");
        site.file(".gitignore", "dist\n")
                .file(FILES + "docs/a", "a\n")
                .file(FILES + "docs/b", "b\n")
                .commit();
        site.file(DIST + "app.js", "").file(FILES + "docs/a", "1\n").file(FILES + "docs/b", "2\n");

        assertThat(rowsWithout("dist", diff("HEAD")))
                .containsExactly("changed file /docs/a [files/docs/a:1]", "changed file /docs/b [files/docs/b:1]");
        site.file("site/data/modules/m.yaml", "m: {who: lee}\n");
        assertThat(rowsWithout("dist", diff("HEAD")))
                .contains("changed file /docs/a [data/modules/m.yaml:1, files/docs/a:1]");
    }

    @Test
    void ignoredSourceIsNoFailure() {
        site.file(".gitignore", "dist\n").file(DIST + "a", "a\n").commit();

        SuilCommand.Result result =
                SuilCommand.in(site.folder().resolve("site"), scratch).line("suil diff --detailed-exit-code");

        assertThat(result.all()).containsOnlyOnce("Git ignores").doesNotContain("old revision");
        assertThat(result.exit()).isZero();
    }

    @Test
    void eachRevisionHasItsOwnPatterns() throws IOException {
        site.file(MODULE, "resources: []\n").commit();
        site.git("checkout", "-qb", "feature");
        site.file(".gitignore", "dist/\n").file(MODULE, "resources: [{directory: /www, source: dist}]\n");
        site.commit();
        site.git("checkout", "-q", "main");

        assertThat(rowsWithout("dist", diff("main...feature"))).containsExactly("added directory /www [module.yaml:1]");
    }

    @Test
    void sourceThatLeavesGitIsNoRemoval() throws IOException {
        site.file(DIST + "a", "a\n").commit();
        site.git("rm", "-rq", DIST);
        site.file(".gitignore", "dist/\n").commit();

        assertThat(rowsWithout("dist", diff("HEAD~1..HEAD"))).isEmpty();
    }

    @Test
    void sourceFromATemplateCanBeIgnored() throws IOException {
        String items = "resources: [{each: [x], directory: '/www/{{ item }}', source: 'builds/{{ item }}', owner: ";
        site.file(".gitignore", "builds/\n").file(MODULE, items + "ann}]\n").commit();
        assertThat(rowsWithout("builds/x", diff("HEAD"))).isEmpty();
        site.file(FILES + "builds/x/a", "a\n").file(FILES + "builds/y/a", "a\n").file(MODULE, items + "lee}]\n");

        assertThat(rowsWithout("builds/x", diff("HEAD"))).containsExactly("changed directory /www/x [module.yaml:1]");
    }

    @Test
    void missingSourceThatGitDoesNotIgnoreIsAnError() throws IOException {
        site.file(".gitignore", "dist/\n").commit();
        site.file(".gitignore", "build/\n*.log\n").file(MODULE, module("lee", "old"));

        assertThat(diff("HEAD").problems())
                .isNotEmpty()
                .allMatch(one -> one.message().contains("no folder 'dist'"));
    }

    @Test
    void sourceThatWasCommittedAgainstAPatternIsCompared() throws IOException {
        site.file(".gitignore", "dist/\n").file(DIST + "a", "a\n").git("add", "-f", DIST);
        site.commit();
        site.file(DIST + "a", "1\n");

        assertThat(rows(diff("HEAD"))).containsExactly("changed file /www/a [files/dist/a:1]");
    }

    @Test
    void ignoredFilesInACommittedSourceAreCompared() throws IOException {
        site.file(".gitignore", "cache/\n").file(DIST + "a", "a\n").commit();
        site.file(DIST + "a", "1\n").file(DIST + "cache/b", "b\n");

        assertThat(rows(diff("HEAD")))
                .contains("changed file /www/a [files/dist/a:1]", "added file /www/cache/b [files/dist/cache/b]");
    }

    private WorkspaceDiff diff(String revisions) throws IOException {
        return GitDiff.of(site.folder().resolve("site"))
                .withCache(scratch.resolve("cache"))
                .between(revisions, null, Run.all(), null);
    }

    private static List<String> rows(WorkspaceDiff diff) {
        assertThat(diff.warnings()).isEmpty();
        return withCauses(diff);
    }

    private static List<String> rowsWithout(String source, WorkspaceDiff diff) {
        assertThat(diff.warnings())
                .singleElement()
                .asString()
                .contains("modules/m/files/" + source + ":", "Git ignores");
        return withCauses(diff);
    }

    private static List<String> withCauses(WorkspaceDiff diff) {
        assertThat(diff.problems()).isEmpty();
        return diff.differences().stream()
                .map(row -> row.toJava().get("kind") + " " + row.subject() + " "
                        + row.causes().stream()
                                .map(cause -> cause.replaceFirst("^modules/m/", ""))
                                .sorted()
                                .toList())
                .toList();
    }
}
