package dev.suil.internal.types.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.OnEveryNode;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.paths.Attributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One operation writes several new files. */
class FileBatchTest {

    @TempDir
    Path folder;

    @OnEveryNode
    void joinedWriteGivesTheSameFilesAsSeparateWrites(LocalNode node) throws IOException {
        List<FileResource> files = List.of(
                file("empty", "", "0644"),
                file("a block", "", "0644"),
                file("block", "x".repeat(512), "0600"),
                file("more", "y".repeat(513), "4755"),
                new FileResource(
                        path("zeros"),
                        Bytes.of(new byte[1000]),
                        new Attributes(null, null, "0444"),
                        false,
                        null,
                        false),
                file("x".repeat(99), "long", "0640"),
                file("g++", "plus", "0640"));
        List<Operation> operations = joined(node, files);

        // A name that tar may reject gets its own operation, and the files after it get another.
        assertThat(operations)
                .extracting(Operation::summary)
                .containsExactly("write " + path("empty"), "write " + path("a block"), "write 5 files in " + folder);
        operations.forEach(operation ->
                assertThat(node.run(operation).status()).as(operation.summary()).isZero());

        for (FileResource file : files) {
            assertThat(file.plan(node.read(file), false).changes())
                    .as(file.path())
                    .isEmpty();
        }
        assertThat(names()).hasSize(files.size()).noneMatch(name -> name.startsWith(".suil"));
    }

    @OnEveryNode
    void hostWithoutTarGetsTheSameFiles(LocalNode node, @TempDir Path programs) throws IOException {
        joinedWriteGivesTheSameFilesAsSeparateWrites(node.without("tar", programs));
    }

    @OnEveryNode
    void nothingIsWrittenIfTheDirectoryIsMissing(LocalNode node) {
        LocalNode.Output output = node.run(joined(node, List.of(file("no/a", "1", "0644"), file("no/b", "2", "0644")))
                .get(0));

        assertThat(output.status()).isNotZero();
        assertThat(output.err()).contains(folder + "/no does not exist");
    }

    @OnEveryNode
    void directoryCreatedAfterPlanningIsKeptAndTempFilesAreRemoved(LocalNode node) throws IOException {
        List<Operation> operations = joined(node, List.of(file("a", "1", "0644"), file("b", "2", "0644")));
        Files.createDirectory(folder.resolve("b"));

        assertThat(node.run(operations.get(0)).status()).isNotZero();

        assertThat(folder.resolve("b")).isEmptyDirectory();
        assertThat(names()).noneMatch(name -> name.startsWith(".suil"));
    }

    @OnEveryNode
    void linkCreatedAfterPlanningIsReplacedAndNotFollowed(LocalNode node) throws IOException {
        List<Operation> operations = joined(node, List.of(file("a", "1", "0644"), file("b", "2", "0644")));
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        Files.createSymbolicLink(folder.resolve("a"), elsewhere);

        assertThat(node.run(operations.get(0)).status()).isZero();

        assertThat(folder.resolve("a")).hasContent("1").isRegularFile();
        assertThat(elsewhere).isEmptyDirectory();
    }

    /** The folder may be shared with other hosts, which create private folders there too. */
    @OnEveryNode
    void onlyLeftoversFromThisHostAreRemoved(LocalNode node) throws IOException {
        LocalNode.Output prepared = node.run(Operation.of("prepare", "cd " + Sh.quote(folder.toString()) + """

                host=$(cat /etc/machine-id /proc/sys/kernel/hostname 2>/dev/null | sha256sum | cut -c1-8)
                for name in "$host.broken" "$host.atwork" 1.others; do
                  mkdir -p ".suil.$name/new"
                  echo half >".suil.$name/new/a"
                done
                mkdir -m 700 ".suil.$host.killed"
                mkdir -m 755 ".suil.$host.backup"
                echo 'not made by suil' >.suil.config
                """));
        assertThat(prepared.status()).as(prepared.toString()).isZero();
        Path inUse = folder.resolve(names().stream()
                .filter(name -> name.endsWith(".atwork"))
                .findFirst()
                .orElseThrow());
        Process other = new ProcessBuilder("cat").directory(inUse.toFile()).start();

        node.apply(file("a", "1", "0644"));

        other.destroy();
        assertThat(names().stream().map(name -> name.replaceFirst("^.*[.]", "")))
                .containsExactlyInAnyOrder("a", "atwork", "others", "backup", "config");
    }

    @Test
    void largeOrRepeatedFilesAndFilesInOtherDirectoriesAreNotJoined() {
        FileBatch one = of("/etc/a", "x");

        assertThat(one.and(of("/srv/b", "x"))).isEmpty();
        assertThat(one.and(of("/etc/a", "y"))).isEmpty();
        assertThat(one.and(of("/etc/b", "x".repeat(1 << 20)))).isEmpty();
        assertThat(one.and(of("/etc/b", "x"))).isPresent();
    }

    @Test
    void validatedFileIsWrittenAlone() {
        FileResource validated = new FileResource(
                "/etc/a", Bytes.of("x"), Attributes.ANY, false, new Command(List.of("true %s"), true), false);

        assertThat(ShellOperation.of(operation(validated, FileState.ABSENT)).batch())
                .isNotInstanceOf(FileBatch.class);
        assertThat(ShellOperation.of(
                                operation(FileResource.of("/etc/a", Bytes.of("x"), Attributes.ANY), FileState.ABSENT))
                        .batch())
                .isInstanceOf(FileBatch.class);
    }

    @OnEveryNode
    void existingFilesKeepUndeclaredAttributesAndNewFilesGetDefaults(LocalNode node) throws IOException {
        Path there = Files.writeString(folder.resolve("there"), "old");
        Files.setPosixFilePermissions(there, PosixFilePermissions.fromString("rw-r-x--x"));
        Path asked = Files.writeString(folder.resolve("asked"), "old");
        Files.setPosixFilePermissions(asked, PosixFilePermissions.fromString("rwxrwxrwx"));
        List<Operation> operations = joined(
                node,
                List.of(
                        FileResource.of(path("there"), Bytes.of("1"), Attributes.ANY),
                        file("asked", "2", "0600"),
                        FileResource.of(path("new"), Bytes.of("3"), Attributes.ANY)));

        assertThat(operations).hasSize(1);
        assertThat(node.run(operations.get(0)).status()).isZero();

        assertThat(there).hasContent("1");
        assertThat(mode("there")).isEqualTo("rw-r-x--x");
        assertThat(mode("asked")).isEqualTo("rw-------");
        assertThat(mode("new")).isEqualTo("rw-r--r--");
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
    }

    private static FileBatch of(String path, String content) {
        return new FileBatch(List.of(
                Effect.PlacedFile.of(path, new NewContent.Sent(Bytes.of(content)), Attributes.ANY, Attributes.ANY)));
    }

    private FileResource file(String name, String content, String mode) {
        return FileResource.of(path(name), Bytes.of(content), new Attributes(null, null, mode));
    }

    private String path(String name) {
        return folder + "/" + name;
    }

    private List<String> names() throws IOException {
        try (Stream<Path> found = Files.list(folder)) {
            return found.map(path -> path.getFileName().toString()).toList();
        }
    }

    private static Operation operation(FileResource file, FileState state) {
        return file.plan(Facts.of(FilesSource.predict(file.path(), state)), false)
                .operations()
                .get(0);
    }

    /** The operations that create {@code files}, batched as far as possible. */
    private static List<Operation> joined(LocalNode node, List<FileResource> files) {
        List<Operation> operations = new ArrayList<>();
        for (FileResource file : files) {
            Operation next = file.plan(node.read(file), false).operations().get(0);
            int last = operations.size() - 1;
            Optional<Batch> both = last < 0
                    ? Optional.empty()
                    : ShellOperation.of(operations.get(last)).and(ShellOperation.of(next));
            if (both.isPresent()) {
                operations.set(last, ShellOperation.of(operations.get(last)).doing(both.get()));
            } else {
                operations.add(next);
            }
        }
        return operations;
    }

    @OnEveryNode
    void joinedReadGivesTheSameStatesAsSeparateReads(LocalNode node) throws IOException {
        List<Fact<FileKey, FileState>> asked = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            Path file = folder.resolve(
                    i + List.of("", " *", "$(x)'", "\n", "\\", "ü", "\"").get(i % 7));
            switch (i % 5) {
                case 0 -> Files.createSymbolicLink(file, Path.of("nowhere"));
                case 1 -> {}
                default -> Files.writeString(file, "text " + i);
            }
            asked.add(FilesSource.content(
                    file.toString(),
                    Arrays.asList(
                                    null,
                                    "*",
                                    Bytes.of("text " + i).sha256(),
                                    Bytes.of("").sha256())
                            .get(i % 4)));
        }
        Facts joined = node.read(new LinkedHashSet<>(asked));

        for (int i = 0; i < asked.size(); i++) {
            Fact<FileKey, FileState> fact = asked.get(i);
            assertThat(joined.get(fact)).isEqualTo(node.read(Set.of(fact)).get(fact));
            assertThat(joined.get(fact).content())
                    .isEqualTo(i % 5 > 1 && i % 4 % 3 == 0 ? Bytes.of("text " + i) : null);
        }
    }
}
