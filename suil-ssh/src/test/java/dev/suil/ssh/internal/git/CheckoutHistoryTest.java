package dev.suil.ssh.internal.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.files.Revision;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A checkout is judged by the files that suil reads. The workspace is a folder of its repository. */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class CheckoutHistoryTest {
    private static final String PAGE = "modules/m/files/page";

    @TempDir
    Path top;

    @BeforeEach
    void committed() throws Exception {
        write(".gitignore", "dist/\n");
        write(".gitattributes", "* text=auto eol=lf\n");
        write("data/common.yaml", "a: 1\n");
        write(PAGE, "page\n");
        git("init -q ..");
        commit();
    }

    @Test
    void strayFilesAreNoChange() throws Exception {
        write("data/.DS_Store", "");
        write("data/notes.txt", "");
        write("modules/m/files/.page.swp", "");
        write("data/common.yaml", "a: 1\r\n");
        assertThat(state().commit().dirty()).isFalse();
    }

    @Test
    void ignoredSourceIsAChange() throws Exception {
        write("modules/m/files/dist/app.js", "");
        assertThat(state().commit().dirty()).isTrue();
    }

    @Test
    void editThatGitOverlooksIsAChange() throws Exception {
        git("update-index --assume-unchanged data/common.yaml");
        write("data/common.yaml", "a: 2\n");
        assertThat(state().commit().dirty()).isTrue();
    }

    @Test
    void lineEndsThatNoCloneGetsAreAChange() throws Exception {
        write(PAGE, "new\r\n");
        commit();
        assertThat(state().commit().dirty()).isTrue();
    }

    @Test
    void editsHaveTheContentOfTheirLaterCommit() throws Exception {
        write("data/common/a b.yaml", "b: 1\r\n");
        write("modules.yaml", "{}\n");
        Files.delete(top.resolve("site/" + PAGE));
        CheckoutHistory.State edited = state();
        commit();
        assertThat(edited.commit().dirty()).isTrue();
        assertThat(edited.content()).isEqualTo(state().content());
    }

    @Test
    void branchWithoutACommitHasNoState() throws Exception {
        git("checkout -q --orphan new");
        assertThat(new CheckoutHistory(top, offline()).of(new Revision(top))).isEmpty();
    }

    private CheckoutHistory.State state() throws Exception {
        Revision revision = new Revision(top.resolve("site"));
        revision.files().content(PAGE, Revision.LARGE);
        return new CheckoutHistory(revision.folder(), offline()).of(revision).orElseThrow();
    }

    private void write(String path, String text) throws IOException {
        Path file = top.resolve("site/" + path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void commit() throws GitException {
        git("add -A");
        git("-c user.name=t -c user.email=t@example.com commit -qm x");
    }

    private void git(String words) throws GitException {
        new GitProgram(System.getenv(), ChildEnvironment.withoutWorkspace())
                .run(top.resolve("site"), words.split(" ", -1));
    }

    private static GitProgram offline() {
        return GitProgram.offline(ChildEnvironment.withoutWorkspace());
    }
}
