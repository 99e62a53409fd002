package dev.suil.ssh.internal.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.files.FileTree;
import dev.suil.internal.files.Revision;
import dev.suil.ssh.internal.git.GitProgram.GitException;
import dev.suil.ssh.internal.transport.ChildEnvironment;
import dev.suil.testing.Needs;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Git ignores in the source of a {@code directory} with {@code sync} is no uncommitted change. */
@Tag(Tier.VERIFY)
@Needs(programs = "git")
final class SyncedSourcesTest {
    private static final String FILES = "modules/m/files/";
    private static final String SYNCED = "{directory: /www, source: dist, sync: yes}";

    @TempDir
    Path top;

    @ParameterizedTest
    @ValueSource(strings = {"dist", "dist/", "**/dist/*", "*.js"})
    void secondCloneHasWhatTheFirstApplied(String pattern) throws Exception {
        write(FILES + "dist/.gitkeep", "");
        committed(pattern + "\n!.gitkeep", SYNCED);
        write(FILES + "dist/app.js", "app\r\n");
        write(FILES + "dist/deep/more.js", "");
        GitCheckout first = checkout(read());
        git("clone -q .. ../second");
        GitCheckout second = checkout(new Revision(top.resolve("second/s[i]te")));

        assertThat(first.commit().orElseThrow().dirty()).isFalse();
        assertThat(second.whyUnseen(first.declaring(List.of()))).isEmpty();
        assertThat(second.behind(first.applied(""), Set.of())).isEmpty();
        assertThat(isDirty(new Revision(workspace()))).as("without the module").isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{directory: /www, source: dist, sync: true}",
                "{directory: /www, source: dist, sync: On}",
                "{directory: /www, source: dist, sync: 'YES'}",
                "{resources: [{resources: [" + SYNCED + "]}]}",
                "{each: [a], directory: /www, source: 'dist/{{ item }}', sync: yes}",
                "{each: [st], directory: /www, source: 'di{{ item }}', sync: yes}",
                SYNCED + ", {file: /a, source: '{{ name }}'}",
                SYNCED + ", {directory: /a, source: dist/b}"
            })
    void itemIsFound(String items) throws Exception {
        committed("dist/", items);
        write(FILES + "dist/a/app.js", "");
        assertThat(isDirty(read())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{directory: /www, source: dist}",
                "{directory: /www, source: dist, sync: no}",
                "{directory: /www, source: dist, sync: '{{ maybe }}'}",
                "{directory: /www, source: dis, sync: yes}",
                "{directory: /www, source: dist/b, sync: yes}",
                SYNCED + ", {directory: /copy, source: dist}",
                SYNCED + ", {file: /a, source: dist/a/app.js}",
                "{directory: /www, source: '{{ name }}', sync: yes}, {directory: /copy, source: dist}",
                "{directory: /www, source: dist/a, sync: yes}, {directory: /copy, source: dist}"
            })
    void otherIgnoredFilesAreAChange(String items) throws Exception {
        committed("dist/", items);
        write(FILES + "dist/a/app.js", "");
        assertThat(isDirty(read())).isTrue();
    }

    @Test
    void whatGitDoesNotIgnoreIsAChangeWithTheContentOfItsLaterCommit() throws Exception {
        committed("*.js", SYNCED);
        write(FILES + "dist/app.js", "");
        write(FILES + "dist/page", "");
        GitCheckout edited = checkout(read());
        assertThat(edited.commit().orElseThrow().dirty()).isTrue();
        String applied = edited.declaring(List.of()).get(0);
        commit();

        assertThat(checkout(read()).declaring(List.of()).get(0).split(":", -1)[1])
                .isEqualTo(applied.split(":", -1)[1]);
    }

    @Test
    void editOfACommittedFileIsAChange() throws Exception {
        write(FILES + "dist/robots.txt", "");
        committed("**/dist/*\n!robots.txt", SYNCED);
        write(FILES + "dist/robots.txt", "edited");
        Revision revision = read();
        assertThat(isDirty(revision)).isTrue();
        git("checkout -q .");
        assertThat(isDirty(revision)).isTrue();
    }

    @Test
    void fileThatWasReadAndDeletedIsAChange() throws Exception {
        committed("*.js", SYNCED);
        write(FILES + "dist/page", "");
        Revision revision = read();
        Files.delete(workspace().resolve(FILES + "dist/page"));
        assertThat(isDirty(revision)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dist/", "**/dist/*", "*.js"})
    void laterBuildOrCommitIsNoChange(String pattern) throws Exception {
        write(FILES + "dist/.gitkeep", "");
        committed(pattern + "\n!.gitkeep", SYNCED);
        write(FILES + "dist/app.js", "");
        Revision revision = read();
        Files.delete(workspace().resolve(FILES + "dist/app.js"));
        assertThat(isDirty(revision)).isFalse();
        write("data/common.yaml", "a: 2\n");
        commit();
        assertThat(isDirty(revision)).isFalse();
    }

    private Path workspace() {
        return top.resolve("s[i]te");
    }

    private void committed(String ignored, String items) throws Exception {
        write(".gitignore", ignored + "\n");
        write("data/common.yaml", "a: 1\n");
        write("modules/m/module.yaml", "resources: [" + items + "]\n");
        git("init -q ..");
        commit();
    }

    /** A revision that has read the whole module, as loading it does. */
    private Revision read() throws IOException {
        Revision revision = new Revision(workspace());
        read(revision.files(), "modules/m");
        return revision;
    }

    private static void read(FileTree files, String path) throws IOException {
        if (files.isFile(path)) {
            files.content(path, Revision.LARGE);
        }
        for (String name : files.names(path)) {
            read(files, path + "/" + name);
        }
    }

    private static boolean isDirty(Revision revision) {
        return checkout(revision).commit().orElseThrow().dirty();
    }

    private static GitCheckout checkout(Revision revision) {
        return new GitCheckout(revision, "machine", ChildEnvironment.withoutWorkspace());
    }

    private void write(String path, String text) throws IOException {
        Path file = workspace().resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void commit() throws GitException {
        git("add -A");
        git("-c user.name=t -c user.email=t@example.com commit -qm x");
    }

    private void git(String words) throws GitException {
        new GitProgram(System.getenv(), ChildEnvironment.withoutWorkspace()).run(workspace(), words.split(" ", -1));
    }
}
