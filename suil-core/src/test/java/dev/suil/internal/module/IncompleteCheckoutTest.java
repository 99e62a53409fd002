package dev.suil.internal.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.OpenWorkspace;
import dev.suil.Suil;
import dev.suil.SuilException;
import dev.suil.WorkspaceOptions;
import dev.suil.internal.workspace.FileTrees;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Git LFS pointers and empty submodules, in a workspace that is a subfolder of its repository. */
class IncompleteCheckoutTest {

    private static final String POINTER =
            "version https://git-lfs.github.com/spec/v1\noid sha256:" + "a".repeat(64) + "\nsize 50000\n";

    private static final String MODULE = """
            resources:
              - {file: /srv/logo, source: "img/{{ 'logo' }}"}
              - {file: /srv/page, template: web/page}
              - {archive: /srv/app, source: app.tar}
              - {directory: /srv/www, source: www}
              - {file: /srv/off, source: off/file, when: no}
            """;

    @TempDir
    Path repository;

    private Workspace site;

    @BeforeEach
    void layOut() {
        site = new Workspace(repository.resolve("site"))
                .file("data/common.yaml", "")
                .file("data/nodes/a.yaml", "role: web")
                .file("data/roles/web.yaml", "modules: [m]")
                .file("modules/m/module.yaml", MODULE)
                .file("modules/m/templates/web/page", "{% include 'part' %}")
                .file("modules/m/templates/part", "text")
                .file("modules/m/files/img/logo", "picture")
                .file("modules/m/files/app.tar", "archive")
                .file("modules/m/files/www/index", POINTER + "This is what a pointer looks like.\n");
    }

    private List<Problem> problems() {
        try {
            return Suil.open(site.root(), WorkspaceOptions.defaults().withCache(site.cache()))
                    .check()
                    .problems();
        } catch (SuilException e) {
            return e.problems();
        }
    }

    private void submodule(String path) throws IOException {
        FileTrees.delete(site.root().resolve(path));
        Files.createDirectories(site.root().resolve(path));
        Files.writeString(repository.resolve(".gitmodules"), "[submodule \"s\"]\n\tpath = site/" + path + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "files/img/logo",
                "files/app.tar",
                "files/www/deep/a.md",
                "templates/web/page",
                "templates/part",
                "module.yaml",
                "types.jar",
                "data/main.yaml"
            })
    void aPointerThatIsUsedIsAnError(String path) {
        site.file("modules/m/" + path, POINTER);

        assertThat(problems()).singleElement().asString().contains("Git LFS pointer", "workspace.incomplete", path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"files/other", "files/off/file", "templates/other.j2", "screenshot.png"})
    void aPointerThatNothingUsesIsAllowed(String path) {
        site.file("modules/m/" + path, POINTER);

        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules/m/files/www/my theme",
                "modules/m/files/www",
                "modules/m/files/img",
                "modules/m/files",
                "modules/m/templates/web",
                "modules/m/data",
                "modules/m",
                "modules",
                "data",
                "data/nodes",
                "data/roles",
                "data/modules"
            })
    void anEmptySubmoduleThatIsUsedIsAnError(String path) throws IOException {
        submodule(path);

        assertThat(problems())
                .isNotEmpty()
                .allSatisfy(problem -> assertThat(problem.toString()).contains(path + ":", "not checked out"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "modules/m/files/off",
                "modules/m/files/www2",
                "modules/m/tests",
                "modules/n",
                "data/notes",
                "docs"
            })
    void anEmptySubmoduleThatNothingUsesIsAllowed(String path) throws IOException {
        submodule(path);
        Files.createDirectories(site.root().resolve("modules/m/files/www/uploads"));

        assertThat(problems()).isEmpty();
    }

    @Test
    void aModuleThatNeedsItsHostIsCheckedToo() throws IOException {
        site.file("modules/m/module.yaml", "facts: {f: {path: /etc}}\n" + MODULE)
                .file("modules/m/data/os/debian/12.yaml", "m: {port: 1}")
                .file("modules/m/files/img/logo", POINTER.replace("\n", "\r\n"));
        submodule("modules/m/files/www/theme");
        site.file("modules/m/files/www/theme/.DS_Store", "");

        assertThat(problems())
                .map(problem -> problem.code().id())
                .containsExactly("workspace.incomplete", "workspace.incomplete");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/modules", "modules/m/files/www/theme"})
    void refreshSeesThatASubmoduleWasCheckedOut(String path) throws IOException {
        submodule(path);
        OpenWorkspace open = Suil.open(site.root(), WorkspaceOptions.defaults().withCache(site.cache()));
        assertThat(open.check().problems()).isNotEmpty();

        site.file(path + "/README.md", "text");

        assertThat(open.refresh().check().problems()).isEmpty();
    }
}
