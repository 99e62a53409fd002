package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.internal.plan.shortcut.Shortcut;
import dev.suil.internal.state.ledger.Removables;
import dev.suil.internal.types.file.DirectoryRemoval;
import dev.suil.internal.types.file.FileRemoval;
import dev.suil.internal.types.file.LinkRemoval;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Past;
import dev.suil.internal.types.removal.Removable;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import dev.suil.resource.Operation;
import dev.suil.resource.Sh;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;

/** Many removals in one script, with GNU's programs and with BusyBox. */
final class JoinedRemovalsTest {

    private static final List<String> NAMES = List.of("a/-rf", "a/*", "a/it's $x", "a/two\nlines", "b/.hidden", "c");

    @TempDir
    Path folder;

    @OnEveryNode
    void togetherTheyLeaveWhatTheyLeaveAlone(LocalNode node) throws IOException {
        removals(node, "alone")
                .forEach(one -> assertThat(node.run(one).status()).isZero());

        assertThat(node.run(joined(removals(node, "joined"))).status()).isZero();

        assertThat(shell(node, "cd joined; find . | sort"))
                .isEqualTo(shell(node, "cd alone; find . | sort"))
                .isEqualTo(".\n./a\n./a/stays\n");
    }

    @OnEveryNode
    void pathThatIsNotAsPlannedIsLeftToItsOwnOperation(LocalNode node) throws IOException {
        Operation all = joined(removals(node, "site"));
        shell(node, "rm site/a/-rf; mkdir site/a/-rf");

        assertThat(node.run(all).status()).isEqualTo(Shortcut.DECLINED);

        NAMES.forEach(name -> assertThat(folder.resolve("site/" + name)).exists());
    }

    @OnEveryNode
    void linkInAFolderOfOthersIsNotFollowed(LocalNode node) throws IOException {
        Operation all = joined(removals(node, "site"));
        shell(node, "chmod 777 site; mv site/a elsewhere; ln -s ../elsewhere site/a");

        assertThat(node.run(all).status()).isEqualTo(Shortcut.DECLINED);

        assertThat(folder.resolve("elsewhere").toFile().list()).hasSize(5);
    }

    @OnEveryNode
    void hostFindsPrivateKeysAndSendsNoContent(LocalNode node) throws IOException {
        for (String mark : List.of("PRIVATE KEY-----", "AGE-SECRET-KEY-", "PuTTY-User-Key-File-", "PUBLIC KEY-----")) {
            String content = "\0binary\n-----BEGIN " + mark + "\n";
            Removable file = file("two\nlines", content);
            Facts facts = node.read(Removables.reads(file));

            assertThat(facts.get(FilesSource.digest(path("two\nlines"))).content())
                    .isNull();
            assertThat(file.prune(created(""), facts).changes()).as(mark).isEqualTo(mark.startsWith("PUBLIC"));
        }
    }

    private List<Operation> removals(LocalNode node, String top) throws IOException {
        List<Removable> all = new ArrayList<>();
        for (String name : NAMES) {
            all.add(file(top + "/" + name, name));
        }
        Files.writeString(folder.resolve(top + "/a/stays"), "");
        Files.createSymbolicLink(folder.resolve(top + "/link"), Path.of("a"));
        Files.createDirectory(folder.resolve(top + "/empty"));
        all.add(new LinkRemoval(path(top + "/link")));
        all.add(new DirectoryRemoval(path(top + "/empty")));
        all.add(new DirectoryRemoval(path(top + "/b")));
        Facts facts = node.read(Set.copyOf(
                all.stream().flatMap(one -> Removables.reads(one).stream()).toList()));
        List<Operation> operations = new ArrayList<>();
        for (Removable one : all) {
            Verdict verdict = one.prune(created("a"), facts);
            facts = facts.with(verdict.plan().predicted());
            operations.add(verdict.plan().operations().get(0));
        }
        return operations;
    }

    private Removable file(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
        return FileRemoval.of(FileRemoval.stated(path(name), FileRemoval.Part.CONTENT, Bytes.of(content))
                .arguments());
    }

    private static Past created(String left) {
        return new Past(null, left, Set.of(), Set.of());
    }

    private static Operation joined(List<Operation> operations) {
        Shortcut removals = Shortcut.kinds().get(2);
        operations.forEach(one ->
                assertThat(removals.add(one, List.of())).as(one.summary()).isTrue());
        return removals.operation("all");
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private String shell(LocalNode node, String script) {
        LocalNode.Output output = node.run(Operation.of("shell", "cd " + Sh.quote(folder.toString()) + "\n" + script));
        assertThat(output.status()).as(output.toString()).isZero();
        return new String(output.out(), StandardCharsets.UTF_8);
    }
}
