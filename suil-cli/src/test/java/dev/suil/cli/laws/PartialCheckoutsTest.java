package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.cli.git.Repository;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.Team.Checkout;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.ssh.GitCheck;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A clone whose files are not those of its commit changes no host, unless the run does not need these files. */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(programs = "git")
final class PartialCheckoutsTest {

    private static final String APPLY = "suil apply --all --confirm --prune";
    private static final String UPDATE = "submodule update --init --recursive";

    @TempDir
    Path scratch;

    private @Nullable Team team;

    @BeforeEach
    void start() throws IOException {
        team = new Team(scratch, Pruning.YES);
    }

    @AfterEach
    void stop() throws IOException {
        team().close();
    }

    private Team team() {
        return Objects.requireNonNull(team);
    }

    /** A clone in which the node also has the module {@code site}. Nothing is committed yet. */
    private Checkout withSite() throws IOException {
        Checkout mine = team().checkout();
        String role = Files.readString(mine.repository().folder().resolve("data/roles/web.yaml"));
        mine.repository()
                .file("data/roles/web.yaml", role.replace("modules: [", "modules: [site, "))
                .file("data/modules/site.yaml", "site: {title: Mine}\n")
                .file("modules/site/data/main.yaml", "site: {title: Default}\n")
                .file("modules/site/module.yaml", """
                        resources:
                          - {directory: HOST/www, source: www, purge: yes}
                          - {file: HOST/page, template: page}
                          - {file: HOST/env, source: app.env}
                        """.replace(
                                "HOST", scratch.resolve("host").toString()))
                .file("modules/site/templates/page", "{{ title }} {% include 'parts/foot' %}\n")
                .file("modules/site/templates/parts/foot", "foot\n")
                .file("modules/site/files/app.env", "# A large file\n".repeat(500))
                .file("modules/site/files/www/index", "index\n")
                .file("modules/site/files/www/theme/style", "style\n")
                .file("modules/site/files/unused/file", "unused\n")
                .file("modules/other/module.yaml", "resources: []\n")
                .file("modules/other/data/main.yaml", "other: {}\n");
        return mine;
    }

    private static Checkout publish(Checkout checkout) {
        checkout.repository().commit();
        checkout.git("push -q");
        return checkout;
    }

    /** Moves a folder into a repository of its own, which it returns. */
    private Repository submodule(Repository parent, String path) throws IOException {
        Path folder = Files.createTempDirectory(scratch, "part").resolve("repository");
        Files.move(parent.folder().resolve(path), folder);
        Repository part = Repository.in(folder);
        part.commit();
        parent.git("rm", "-rq", "--cached", "--ignore-unmatch", path);
        parent.git("submodule", "-q", "add", part.url(), path);
        return part;
    }

    /** A clone that has pulled a commit in which the submodule has moved on. */
    private Checkout pulledPast(String path, String pull) throws IOException {
        Checkout mine = withSite();
        Repository part = submodule(mine.repository(), path);
        publish(mine);
        Checkout theirs = team().checkout("--recurse-submodules");
        part.commit();
        mine.git("submodule -q update --remote");
        publish(mine);
        theirs.git(pull);
        return theirs;
    }

    private static List<String> risks(Checkout checkout) throws IOException {
        return checkout.plan().all("risk_planned").stream()
                .filter(risk -> risk.path("module").asText().equals("(checkout)"))
                .map(risk -> risk.path("message").asText())
                .toList();
    }

    private static OpenWorkspace.Checked check(Checkout checkout) {
        return Suil.open(checkout.repository().folder()).check();
    }

    private static List<Problem> gaps(List<Problem> problems) {
        return problems.stream()
                .filter(problem -> problem.code() == ProblemCode.WORKSPACE_INCOMPLETE)
                .toList();
    }

    private void refused(Checkout checkout, String... words) throws IOException {
        for (String line : new String[] {APPLY, "suil validate"}) {
            SuilCommand.Result result = checkout.suil().line(line);
            assertThat(result.exit()).as(result.all()).isEqualTo(3);
            assertThat(result.err().replaceAll("\\s+", " ")).contains(words);
        }
        assertThat(checkout.repository().folder().resolve("facts/web-01"))
                .as("what a connection saves")
                .doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data",
                "data/modules",
                "modules/site",
                "modules/site/data",
                "modules/site/files/www/theme",
                "modules/site/templates/parts"
            })
    void staleSubmoduleIsRefusedUntilItIsUpdated(String path) throws IOException {
        Checkout stale = pulledPast(path, "pull -q");

        refused(stale, path + ":", UPDATE);
        assertThat(gaps(check(stale).warnings())).singleElement().asString().contains(path + ":", UPDATE);

        stale.git(UPDATE);
        assertThat(gaps(check(stale).warnings())).isEmpty();
        stale.apply();
    }

    @Test
    void submoduleThatHasNotFetchedItsCommit() throws IOException {
        refused(pulledPast("modules/site", "pull -q --no-recurse-submodules"), UPDATE);
    }

    @Test
    void ownCommitInAStaleSubmoduleCountsOnceItIsAdded() throws IOException {
        Checkout stale = pulledPast("modules/site", "pull -q");
        stale.git("-C modules/site commit -q --allow-empty -m Own");
        refused(stale, "git add", "back to the older content");

        stale.git("add modules/site");

        stale.apply();
    }

    @ParameterizedTest
    @ValueSource(strings = {"add data/modules", "commit -q -a -m Accident"})
    void submoduleThatGoesBackIsARiskWhoseAdviceHelps(String slip) throws IOException {
        Checkout mine = team().checkout().add("bob");
        submodule(mine.repository(), "data/modules");
        publish(mine).apply();
        Checkout theirs = team().checkout("--recurse-submodules");
        mine.delete("bob").git("-C data/modules commit -q -a -m Leaves");
        mine.git("-C data/modules push -q origin HEAD:refs/heads/later");
        assertThat(risks(publish(mine))).as("going forward").isEmpty();
        mine.apply();
        String newer = mine.git("-C data/modules rev-parse HEAD").substring(0, 7);
        theirs.git("pull -q --no-recurse-submodules");
        theirs.plan().exits(3);
        theirs.editGreeting().git(slip);

        assertThat(risks(theirs))
                .singleElement()
                .asString()
                .contains("data/modules", "older", "'git -C data/modules merge " + newer + "'");

        theirs.git("-C data/modules fetch -q");
        theirs.git("-C data/modules merge -q " + newer);
        assertThat(risks(theirs.commit("Forward"))).isEmpty();

        theirs.git("-C data/modules checkout -q HEAD~");
        theirs.git(slip);
        theirs.apply();
        assertThat(team().admitted()).contains("bob");
        assertThat(risks(theirs)).as("once it is applied").isEmpty();
    }

    @Test
    void accessThatUncommittedChangesEndedNamesThem() throws IOException {
        Checkout mine = publish(team().checkout().add("bob")).apply();
        mine.delete("bob").apply();

        JsonRun apply = team().checkout().run(APPLY);

        apply.exits(1);
        assertThat(apply.toString())
                .contains("lacks changes that were applied to the host", "with uncommitted changes")
                .doesNotContain("lacks the commit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"modules/other", "modules/site/files/unused"})
    void staleSubmoduleThatTheRunDoesNotNeed(String path) throws IOException {
        pulledPast(path, "pull -q").apply();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node web-01", "--role web", "--all --limit web-01"})
    void staleSubmoduleOfAnotherNode(String selection) throws IOException {
        Checkout stale = pulledPast("modules/other", "pull -q");
        stale.repository().file("data/nodes/db-01.yaml", "role: db\n").file("data/roles/db.yaml", "modules: [other]\n");

        stale.run("suil apply --confirm " + selection).exits(0);
    }

    @Test
    void submoduleThatIsAheadOrEditedIsUncommittedWork() throws IOException {
        Checkout mine = withSite();
        submodule(mine.repository(), "modules/site");
        publish(mine).git("-C modules/site commit -q --allow-empty -m Own");
        mine.repository().file("modules/site/files/www/index", "edited\n");

        mine.apply();

        assertThat(scratch.resolve("host/www/index")).hasContent("edited");
    }

    @Test
    void staleSubmoduleInASubmoduleBehindALink() throws IOException {
        Checkout mine = withSite();
        Path top = mine.repository().folder();
        Files.move(top.resolve("modules/site"), top.resolve("vendor"));
        Files.createSymbolicLink(top.resolve("modules/site"), Path.of("../vendor"));
        submodule(mine.repository(), "vendor");
        Repository outer = new Repository(top.resolve("vendor"));
        submodule(outer, "files/www/theme");
        outer.git("-C", "files/www/theme", "commit", "-q", "--allow-empty", "-m", "New");
        outer.commit();
        mine.repository().commit();
        outer.git("-C", "files/www/theme", "checkout", "-q", "HEAD~");

        refused(mine, "vendor/files/www/theme:", UPDATE);

        mine.git(UPDATE);
        mine.apply();
    }

    private Checkout sparseWithout(String path) throws IOException {
        Checkout sparse = team().checkout();
        sparse.git("sparse-checkout set --no-cone /* !/" + path);
        return sparse;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data/modules/site.yaml",
                "data/roles",
                "modules/site",
                "modules/site/module.yaml",
                "modules/site/data",
                "modules/site/files/www/theme",
                "modules/site/files/www/index",
                "modules/site/templates/parts"
            })
    void fileOutsideASparseCheckoutIsNoLeftover(String path) throws IOException {
        publish(withSite());
        Checkout sparse = sparseWithout(path);

        refused(sparse, path, "git sparse-checkout disable");
        List<Problem> ofGit = assertThrows(
                        SuilException.class,
                        () -> GitCheck.of(Suil.open(sparse.repository().folder())))
                .problems();
        assertThat(check(sparse).problems()).containsExactlyInAnyOrderElementsOf(ofGit);

        sparse.git("sparse-checkout disable");
        assertThat(check(sparse).problems()).isEmpty();
        sparse.apply();
    }

    @Test
    void sparseConeWithAllThatTheRunNeeds() throws IOException {
        publish(withSite());
        Checkout sparse = team().checkout();
        sparse.git("sparse-checkout set --cone --sparse-index data modules/staff");
        refused(sparse, "modules/site");
        assertThat(check(sparse).unchecked()).anyMatch(sentence -> sentence.contains("GitCheck"));

        sparse.git("sparse-checkout add modules/site");

        sparse.apply();
    }

    @Test
    void nodeOutsideASparseCheckoutIsAnErrorOnlyForALookup() throws IOException {
        Checkout mine = withSite();
        mine.repository().file("data/nodes/db-01.yaml", "role: db\n").file("data/roles/db.yaml", "{}\n");
        publish(mine);
        Checkout sparse = sparseWithout("data/*/db*");

        SuilCommand.Result apply = sparse.suil().line(APPLY);
        assertThat(apply.exit()).as(apply.all()).isZero();
        assertThat(apply.all()).contains("db-01.yaml");

        sparse.repository().file("data/modules/site.yaml", "site: {peers: !LOOKUP {field: site.x, optional: yes}}\n");
        SuilCommand.Result lookup = sparse.suil().line("suil apply --node web-01 --confirm");
        assertThat(lookup.exit()).as(lookup.all()).isEqualTo(3);
        assertThat(lookup.err()).contains("db-01.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/nodes/db*", "data/roles/db*", "modules/other"})
    void lookupOfTheNodeItselfNeedsNoOtherNode(String omitted) throws IOException {
        Checkout mine = withSite();
        mine.repository()
                .file("data/nodes/db-01.yaml", "role: db\n")
                .file("data/roles/db.yaml", "modules: [other]\n")
                .file("data/modules/site.yaml", "site: {headings: !LOOKUP {field: site.title, self: only}}\n");
        publish(mine);
        Checkout sparse = sparseWithout(omitted);

        sparse.run("suil apply --node web-01 --dry-run").exits(0);
        sparse.run("suil validate").exits(omitted.contains("nodes") ? 0 : 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--node db-01", "--role db"})
    void selectionOutsideASparseCheckoutIsNoTypo(String selection) throws IOException {
        Checkout mine = withSite();
        mine.repository().file("data/nodes/db-01.yaml", "role: db\n").file("data/roles/db.yaml", "{}\n");
        publish(mine);

        SuilCommand.Result apply = sparseWithout("data/*/db*").suil().line("suil apply --dry-run " + selection);

        assertThat(apply.exit()).isEqualTo(3);
        assertThat(apply.err()).contains("outside the sparse checkout");
    }

    @Test
    void linkToAFolderOutsideASparseCheckout() throws IOException {
        Checkout mine = withSite();
        Files.createSymbolicLink(mine.repository().folder().resolve("modules/site/files/www/look"), Path.of("theme"));
        publish(mine);

        refused(sparseWithout("modules/site/files/www/theme"), "www/theme/style", "git sparse-checkout disable");
    }

    @Test
    void filterThatTheCloneLacksIsAWarning() throws IOException {
        Checkout mine = withSite();
        mine.repository().file(".gitattributes", "*.env filter=vault\n**/unused/* filter=unused\n");

        assertThat(publish(mine).suil().line("suil validate").err()).contains("app.env", "'vault'");
        assertThat(check(mine).unchecked()).anyMatch(sentence -> sentence.contains("filter"));
        SuilCommand.Result apply = mine.suil().line(APPLY);
        assertThat(apply.exit()).isZero();
        assertThat(apply.all()).contains("'vault'").doesNotContain("'unused'");

        mine.git("config filter.vault.smudge cat");
        assertThat(mine.suil().line("suil validate").err()).doesNotContain("'vault'");
    }

    private Checkout lockedClone(String path) throws IOException {
        Checkout mine = withSite();
        mine.git("crypt init");
        mine.git("crypt export-key " + scratch.resolve("key"));
        mine.repository()
                .file(".gitattributes", path + " filter=git-crypt diff=git-crypt\n")
                .file("modules.yaml", "modules: {site: {}}\n");
        mine.git("add --renormalize .");
        publish(mine);
        return team().checkout();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules.yaml",
                "data/common.yaml",
                "data/modules/site.yaml",
                "modules/site/module.yaml",
                "modules/site/files/app.env",
                "modules/site/files/www/theme/style",
                "modules/site/templates/page",
                "modules/site/templates/parts/foot"
            })
    @Needs(programs = "git-crypt")
    void lockedFileIsRefusedUntilItIsUnlocked(String path) throws IOException {
        Checkout locked = lockedClone(path);

        refused(locked, path, "git-crypt unlock");

        locked.git("crypt unlock " + scratch.resolve("key"));
        locked.apply().run("suil diff --detailed-exit-code").exits(0);
        assertThat(scratch.resolve("host/env")).content().startsWith("# A large file");
    }

    @Test
    @Needs(programs = "git-crypt")
    void lockedFileThatTheRunDoesNotNeed() throws IOException {
        lockedClone("modules/site/files/unused/file").apply();
    }

    @Test
    void wrappedWorkspaceGetsTheAnswersOfGit() throws IOException {
        Checkout mine = withSite();
        submodule(mine.repository(), "modules/site");
        publish(mine).git("-C modules/site commit -q --allow-empty -m Own");
        mine.repository().file(".gitattributes", "*.png filter=images\n");
        OpenWorkspace own = Suil.open(mine.repository().folder());
        OpenWorkspace wrapped = (OpenWorkspace) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {OpenWorkspace.class},
                (self, method, arguments) -> method.invoke(own, arguments));

        assertThat(GitCheck.of(wrapped.refresh())).isEqualTo(GitCheck.of(own));
        assertThat(gaps(GitCheck.of(wrapped.refresh()).warnings())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void missingSubmoduleThatOnlyTheIndexKnows(int indexVersion) throws IOException {
        Checkout mine = withSite();
        submodule(mine.repository(), "modules/site/files/www/theme");
        mine.git("rm -qf .gitmodules");
        publish(mine);
        Checkout clone = team().checkout();
        clone.git("update-index --index-version " + indexVersion);

        refused(clone, "modules/site/files/www/theme", "git rm --cached");
    }
}
