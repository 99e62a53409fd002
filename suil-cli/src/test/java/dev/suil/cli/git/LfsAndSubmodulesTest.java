package dev.suil.cli.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.SuilCommand;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incomplete checkouts, as git and git-lfs make them. */
@Tag(Tier.VERIFY)
@Needs(programs = {"git", "git-lfs"})
class LfsAndSubmodulesTest {

    private static final String MODULE = "resources: [{directory: /srv/www, source: www}]\n";

    @TempDir
    Path scratch;

    private Repository origin;

    @BeforeEach
    void layOut() throws IOException {
        origin = withLfs("origin")
                .file("site/data/common.yaml", "")
                .file("site/data/roles/web.yaml", "modules: [m]\n")
                .file("site/data/nodes/a.yaml", "role: web\n");
    }

    private Repository withLfs(String name) {
        Repository repository = Repository.in(scratch.resolve(name));
        repository.git("lfs", "install", "--local");
        repository.git("lfs", "track", "*.png");
        return repository;
    }

    private Repository cloneWithPointers() {
        origin.commit();
        origin.git("-c", "filter.lfs.process=git-lfs filter-process --skip", "clone", "-q", origin.url(), "../clone");
        Repository clone = new Repository(scratch.resolve("clone"));
        clone.git("lfs", "install", "--local");
        return clone;
    }

    private SuilCommand suil(Repository repository) {
        return SuilCommand.in(repository.folder().resolve("site"), scratch.resolve("home"));
    }

    @Test
    void aPointerIsRefusedUntilItsFileIsFetched() {
        origin.file("site/modules/m/module.yaml", MODULE)
                .file("site/modules/m/files/www/a.png", "old\n")
                .commit();
        origin.file("site/modules/m/files/www/a.png", "new\n");
        Repository clone = cloneWithPointers();

        assertThat(suil(clone).run("validate").err()).contains("files/www/a.png", "git lfs pull");
        clone.git("lfs", "pull");

        assertThat(suil(clone).run("validate").exit()).isZero();
        assertThat(suil(clone).run("diff", "HEAD~").out()).contains("-old", "+new");
    }

    @Test
    void aSubmoduleIsRefusedUntilItIsCheckedOut() {
        Repository theme = Repository.in(scratch.resolve("theme")).file("style", "x");
        theme.commit();
        origin.file("site/modules/m/module.yaml", MODULE).file("site/modules/m/files/www/index", "x");
        origin.git("submodule", "-q", "add", theme.url(), "site/modules/m/files/www/theme");
        Repository clone = cloneWithPointers();

        assertThat(suil(clone).run("validate").err()).contains("files/www/theme", "git submodule update");
        clone.git("submodule", "-q", "update", "--init");

        assertThat(suil(clone).run("validate").exit()).isZero();
        assertThat(suil(clone).run("diff", "--detailed-exit-code").exit()).isZero();
    }

    @Test
    void diffNeedsASubmoduleOnlyIfItIsUsedOrHasChanged() {
        origin.file("site/modules/m/module.yaml", MODULE).file("site/modules/m/files/www/index", "x");
        Repository theme = Repository.in(origin.folder().resolve("site/modules/m/files/theme"));
        theme.file("style", "old").commit();
        origin.commit();
        theme.file("style", "new").commit();
        Repository clone = cloneWithPointers();

        assertThat(suil(clone).run("diff", "--detailed-exit-code").exit()).isZero();
        assertThat(suil(clone).run("diff", "HEAD~").err()).contains("not checked out");
        clone.file("site/modules/m/module.yaml", MODULE.replace("source: www", "source: theme"))
                .commit();
        assertThat(suil(clone).run("diff", "HEAD~", "HEAD").all()).contains("not checked out");
    }

    @Test
    void aRepositoryThatWasAddedLikeAFolderIsRefusedInAClone() {
        origin.file("site/modules/m/module.yaml", MODULE).file("site/modules/m/files/www/index", "x");
        Repository.in(origin.folder().resolve("site/modules/m/files/www/theme"))
                .file("style", "x")
                .commit();

        assertThat(suil(cloneWithPointers()).run("validate").err()).contains("files/www/theme", "git submodule add");
    }

    /** Returns the folder that has the content of the module's LFS files. */
    private Path moduleWith(String picture) {
        Repository module = withLfs("m").file("m/module.yaml", MODULE).file("m/files/www/index", "x");
        module.file("m/" + picture, "picture\n").release("v1");
        origin.file("site/modules.yaml", "modules: {m: {git: '" + module.url() + "', version: v1, path: m}}\n");
        return module.folder().resolve(".git/lfs/objects");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void installFetchesLfsFiles(String withoutSystemSettings) {
        moduleWith("files/www/a.png");

        SuilCommand.Result install =
                suil(origin).with("GIT_CONFIG_NOSYSTEM", withoutSystemSettings).run("install");

        assertThat(install.exit()).as(install.err()).isZero();
        assertThat(suil(origin).run("validate").exit()).isZero();
    }

    @Test
    void installReportsAFailedFetchAndLaterRepairsTheCache() throws IOException {
        Path objects = moduleWith("files/www/a.png");
        Files.move(objects, scratch.resolve("away"));

        SuilCommand.Result failed = suil(origin).run("install");
        assertThat(failed.exit()).isNotZero();
        assertThat(failed.err()).contains("files/www/a.png", "git-lfs");
        assertThat(suil(origin).run("validate").err()).contains("Git LFS pointer", "suil install");
        FileTrees.delete(objects);
        Files.move(scratch.resolve("away"), objects);

        assertThat(suil(origin).run("install").exit()).isZero();
        assertThat(suil(origin).run("validate").exit()).isZero();
    }

    @Test
    void installDoesNotNeedThePicturesOfAManual() throws IOException {
        FileTrees.delete(moduleWith("docs/a.png"));

        assertThat(suil(origin).run("install").exit()).isZero();
    }
}
