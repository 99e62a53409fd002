package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Resource;
import dev.suil.resource.Sh;
import dev.suil.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/** Many paths in one script, with GNU's programs and with BusyBox. */
final class JoinedPathsTest {

    private static final List<String> NAMES = List.of("a/one", "a/.two", "b/-it's", "b/c/four", "five");

    @TempDir
    Path folder;

    @OnEveryNode
    void replacedFilesInSeveralFoldersKeepTheirModes(LocalNode node) throws IOException {
        List<Resource> files = oldFiles();
        shell(node, "chmod 600 a/one; chmod 4751 b/c/four; chmod 640 five a/.two b/-*");

        // A cp that copies no ACL leaves the files of other folders to their own operations.
        boolean copiesAcls = shell(node, "cp --help 2>&1 || :").contains("--attributes-only");
        assertThat(node.run(joined(node, files)).status()).isEqualTo(copiesAcls ? 0 : Shortcut.DECLINED);
        if (!copiesAcls) {
            files.forEach(node::apply);
        }

        assertThat(shell(node, "stat -c %a " + names())).isEqualTo("600\n640\n640\n4751\n640\n");
        NAMES.forEach(name -> assertThat(folder.resolve(name)).hasContent("new " + name));
        assertThat(shell(node, "find . -name '.suil*'")).isEmpty();
    }

    @OnEveryNode
    void nothingIsPlacedIfOnePathCannotBe(LocalNode node) throws IOException {
        Operation all = joined(node, oldFiles());
        shell(node, "rm b/c/four; mkdir b/c/four");

        assertThat(node.run(all).status()).isEqualTo(Shortcut.DECLINED);

        assertThat(shell(node, "grep -rl new . || :; find . -name '.suil*'")).isEmpty();
    }

    @OnEveryNode
    @Needs(linux = true, root = true)
    void pathsInheritFromASetgidFolderAsTheyDoAlone(LocalNode node) {
        shell(node, "mkdir alone joined; chown :7 alone joined; chmod 2755 alone joined");

        tree("alone").forEach(node::apply);
        assertThat(node.run(joined(node, tree("joined"))).status()).isZero();

        for (String side : List.of("alone", "joined")) {
            assertThat(shell(node, "cd " + side + "; stat -c '%n %a %g' a a/file a/b a/b/file a/b/c a/b/c/file"))
                    .isEqualTo("a 2755 7\na/file 644 7\na/b 750 7\na/b/file 644 0\na/b/c 2770 8\na/b/c/file 644 8\n");
        }
    }

    @OnEveryNode
    void contentsOfManyFilesAreReadTogether(LocalNode node) throws IOException {
        oldFiles();
        Files.write(folder.resolve("a/one"), new byte[] {0, '\n', (byte) 0xff});
        Files.write(folder.resolve("a/.two"), new byte[0]);
        Files.delete(folder.resolve("b/c/four"));
        Files.createLink(folder.resolve("b/c/four"), folder.resolve("five"));

        Facts facts = node.read(NAMES.stream()
                .map(name -> FilesSource.content(path(name), null))
                .collect(Collectors.toSet()));

        for (String name : NAMES) {
            assertThat(facts.get(FilesSource.content(path(name), null)).content())
                    .isEqualTo(Bytes.of(Files.readAllBytes(folder.resolve(name))));
        }
    }

    private List<Resource> tree(String side) {
        return List.of(
                DirectoryResource.of(path(side + "/a"), Attributes.ANY),
                file(side + "/a/file"),
                DirectoryResource.of(path(side + "/a/b"), new Attributes(null, null, "0750")),
                file(side + "/a/b/file"),
                DirectoryResource.of(path(side + "/a/b/c"), new Attributes(null, "8", "2770")),
                file(side + "/a/b/c/file"));
    }

    private List<Resource> oldFiles() throws IOException {
        for (String name : NAMES) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "old " + name);
        }
        return NAMES.stream().map(this::file).toList();
    }

    private Resource file(String name) {
        return FileResource.of(path(name), Bytes.of("new " + name), Attributes.ANY);
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private static String names() {
        return Sh.words(NAMES);
    }

    private static Operation joined(LocalNode node, List<Resource> resources) {
        Shortcut paths = Shortcut.kinds().get(0);
        for (Resource resource : resources) {
            Operation one =
                    resource.plan(node.read(resource), false).operations().get(0);
            assertThat(paths.add(one, List.of())).as(one.summary()).isTrue();
        }
        return paths.operation("all");
    }

    private String shell(LocalNode node, String script) {
        LocalNode.Output output = node.run(Operation.of("shell", "cd " + Sh.quote(folder.toString()) + "\n" + script));
        assertThat(output.status()).as(output.toString()).isZero();
        return new String(output.out(), StandardCharsets.UTF_8);
    }
}
